<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * A change omits gift lines, but the order was reported with them. Scrip therefore takes an added, paid
 * unit of a gift's product for the gift. Such an order is quoted again with both units.
 *
 * @internal
 */
final class ListedGifts
{
    /**
     * @param QuoteRequest $request has the gifts as ordinary lines
     * @param array<int, array<string, mixed>> $lines the gifts
     */
    private function __construct(public readonly QuoteRequest $request, private readonly array $lines)
    {
    }

    /** Finds the gifts whose discount the quote has put on a purchased line of the same article. Returns null if there are none. */
    public static function mistakenIn(QuoteRequest $query, array $response, array $quote): ?self
    {
        $cart = $query->cart;
        $gifts = array_filter($cart['lines'], static fn (array $line): bool => self::isMistaken($line, $cart['lines'], $quote));
        if ($gifts === [] || ($response['repricing'] ?? null) !== 'as_sold') {
            return null;
        }

        foreach (array_keys($gifts) as $position) {
            unset($cart['lines'][$position]['giftOf']);
        }

        return new self(new QuoteRequest($cart, $query->language), $gifts);
    }

    /** Restores the listed gifts from the order's last quote, since Scrip does not report them as added. */
    public function keepIn(?array $quote, ?array $last): ?array
    {
        if ($quote === null) {
            return null;
        }

        $codes = array_map(static fn (array $line): array => ['code' => $line['giftOf']], $this->lines);
        $isKept = static fn (array $gift): bool => Wire::withCode($codes, $gift['code']) !== null
            && Wire::withCode($quote['gifts'], $gift['code']) === null;

        return ['gifts' => [...$quote['gifts'], ...array_filter($last['gifts'] ?? [], $isKept)]] + $quote;
    }

    private static function isMistaken(array $gift, array $lines, array $quote): bool
    {
        if (!isset($gift['giftOf']) || Wire::withCode($quote['gifts'], $gift['giftOf']) !== null) {
            return false;
        }

        $shares = Wire::withCode($quote['discounts'], $gift['giftOf'])['lines'] ?? [];
        $hasItsDiscount = static fn (array $line): bool => !isset($line['giftOf'])
            && isset($shares[$line['id']])
            && self::articleOf($line) === self::articleOf($gift);

        return array_filter($lines, $hasItsDiscount) !== [];
    }

    private static function articleOf(array $line): array
    {
        return [$line['productId'] ?? null, $line['skuId'] ?? null];
    }
}
