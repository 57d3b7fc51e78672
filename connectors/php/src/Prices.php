<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;
use UnexpectedValueException;

/**
 * Sale prices for product pages.
 *
 * @internal
 */
final class Prices
{
    private const ITEMS_PER_REQUEST = 200;

    /**
     * Returns null if any request fails, so that a page never shows only part of a sale.
     *
     * @param Closure(array, string): ?array $send takes a request and its subject, and returns the body of a successful response
     */
    public static function salePrices(array $listing, Closure $send, bool $allowStale): ?array
    {
        $listing = Input::listing($listing);
        $path = '/v1/prices' . ($allowStale ? StaleTransport::QUERY : '');
        $prices = [];

        foreach (array_chunk($listing['items'], self::ITEMS_PER_REQUEST) as $chunk => $items) {
            $response = $send(Wire::post($path, self::body($listing, $items)), "prices:$chunk");
            if ($response === null) {
                return null;
            }

            foreach ($items as $index => $item) {
                $prices[] = self::price($item, $response['data'][$index]['sale_price'] ?? null);
            }
        }

        return ['source' => 'scrip', 'items' => $prices];
    }

    /** The fallback. It must not throw, even if the listing is malformed. */
    public static function listPrices(array $listing): array
    {
        $prices = [];

        foreach ((array) ($listing['items'] ?? []) as $item) {
            $listed = ((array) $item)['price'] ?? null;
            $price = filter_var($listed, FILTER_VALIDATE_INT, FILTER_NULL_ON_FAILURE) ?? $listed;

            $prices[] = ['price' => $price, 'salePrice' => $price];
        }

        return ['source' => 'list', 'items' => $prices];
    }

    private static function body(array $listing, array $items): array
    {
        $unit = static fn (array $item): array => Wire::item(['quantity' => 1, 'amount' => $item['price']] + $item);

        return [
            'customer' => Wire::customer($listing),
            'order' => Wire::omitNulls([
                'currency' => strtoupper($listing['currency']),
                'items' => array_map($unit, $items),
                'metadata' => Wire::metadata($listing),
            ]),
        ];
    }

    private static function price(array $item, mixed $salePrice): array
    {
        if (!is_int($salePrice) || $salePrice < 0 || $salePrice > $item['price']) {
            throw new UnexpectedValueException("the response has no valid price for {$item['productId']}");
        }

        return ['price' => $item['price'], 'salePrice' => $salePrice];
    }
}
