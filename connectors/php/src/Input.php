<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;

/**
 * Validates and normalizes the shop's arrays. Numeric strings and whole floats are accepted. Invalid input throws a RangeException
 * that names the field.
 *
 * @internal
 */
final class Input
{
    /** Field types. "?" marks an optional field, and "[]" a list. */
    private const BASKET = ['id' => 'name', 'currency' => 'currency', 'lines' => 'line[]', 'shipping' => '?count', 'customer' => '?customer', 'metadata' => '?map'];
    private const CART = ['orderId' => '?name', 'paying' => '?flag', 'placed' => '?flag', 'automaticPromotions' => '?flag', 'unavailableGifts' => '?name[]'];
    private const ORDER = ['total' => 'count', 'cards' => '?payment[]', 'discounts' => '?discount[]', 'restReturned' => '?flag', 'goodwill' => '?count'];
    private const ANY_ORDER = ['id' => 'name', 'status' => 'status', 'cartId' => '?name', 'placedAt' => '?text', 'cards' => '?map[]', 'discounts' => '?map'];
    private const PARTS = [
        'line' => [
            'id' => 'name', 'productId' => 'name', 'quantity' => 'quantity', 'amount' => 'whole', 'measured' => '?flag',
            'skuId' => '?text', 'name' => '?text', 'giftOf' => '?text', 'metadata' => '?map', 'returned' => '?quantity', 'tax' => '?whole',
        ],
        'item' => ['productId' => 'name', 'price' => 'count', 'skuId' => '?text', 'name' => '?text', 'metadata' => '?map'],
        'customer' => ['id' => '?text', 'email' => '?text', 'phone' => '?text', 'name' => '?text', 'metadata' => '?map'],
        'discount' => ['code' => 'name', 'amount' => 'count', 'lines' => 'shares', 'shipping' => 'count', 'promotion' => '?promotion'],
        'promotion' => ['name' => 'text'],
        'payment' => ['code' => 'name', 'amount' => 'count', 'id' => '?name', 'session' => '?text', 'refunded' => '?count'],
        'product' => ['id' => 'name', 'name' => 'name', 'metadata' => '?map', 'skus' => '?sku[]'],
        'sku' => ['id' => 'name', 'name' => '?text', 'price' => '?count'],
    ];
    private const STATUSES = ['open', 'placed', 'paid', 'fulfilled', 'cancelled'];

    public static function cart(array $cart): array
    {
        return self::requireUniqueLineIds(self::fields($cart, self::BASKET + self::CART + ['codes' => '?text[]'], 'cart'), 'cart');
    }

    public static function listing(array $listing): array
    {
        return self::fields($listing, ['currency' => 'currency', 'items' => 'item[]', 'customer' => '?customer', 'metadata' => '?map'], 'listing');
    }

    public static function card(array $card): array
    {
        return self::fields($card, ['code' => 'text', 'due' => 'whole', 'pin' => '?text', 'id' => '?name'], 'card');
    }

    /** A cancelled order is rolled back in full, regardless of its amounts. */
    public static function order(array $order): array
    {
        $order = self::fields($order, self::ANY_ORDER, 'order') + ['discounts' => []];
        return $order['status'] === 'cancelled' ? $order : self::sale($order);
    }

    /** Validates an order including its amounts. */
    public static function sale(array $order): array
    {
        return self::requireUniqueLineIds(self::fields($order, self::BASKET + self::ORDER, 'order'), 'order');
    }

    /** @param 'customer'|'product' $kind */
    public static function part(mixed $part, string $kind): array
    {
        return self::fields($part, self::PARTS[$kind], $kind);
    }

    private static function isFraction(mixed $value): bool
    {
        return is_numeric($value) && $value > 0 && $value < PHP_INT_MAX && preg_match('/^\d+$/D', (string) $value) === 0;
    }

    private static function requireUniqueLineIds(array $basket, string $path): array
    {
        $twice = array_key_first(array_filter(array_count_values(array_column($basket['lines'], 'id')), static fn (int $times): bool => $times > 1));
        return $twice === null ? $basket : throw new RangeException("$path.lines has the id $twice twice");
    }

    private static function fields(mixed $value, array $kinds, string $path): array
    {
        $fields = Wire::omitNulls(self::read($value, 'map', $path));
        foreach ($kinds as $field => $kind) {
            if (isset($fields[$field])) {
                $fields[$field] = self::read($fields[$field], ltrim($kind, '?'), "$path.$field");
            } elseif ($kind[0] !== '?') {
                throw new RangeException("$path.$field is missing");
            }
        }
        return $fields;
    }

    private static function read(mixed $value, string $kind, string $path): mixed
    {
        $wrong = static fn (string $must): never => throw new RangeException("$path must be $must, but is " . Wire::shown($value));
        $each = static function (string $kind) use ($value, $path): array {
            $all = self::read($value, 'map', $path);
            return array_combine(array_keys($all), array_map(static fn (int|string $key): mixed => self::read($all[$key], $kind, "{$path}[$key]"), array_keys($all)));
        };
        return match (str_ends_with($kind, '[]') ? 'list' : $kind) {
            'list' => array_values($each(substr($kind, 0, -2))),
            'shares' => $each('count'),
            'map' => is_array($value) ? $value : $wrong('an array'),
            'flag' => is_scalar($value) ? (bool) $value : $wrong('true or false'),
            'text' => is_string($value) || is_int($value) ? (string) $value : $wrong('a string'),
            'name' => $value === '' ? $wrong('a non-empty string') : self::read($value, 'text', $path),
            'whole' => Money::whole($value, $path),
            'count' => Money::whole($value, $path) >= 0 ? (int) $value : $wrong('0 or more'),
            'quantity' => self::isFraction($value) ? Money::quantity((float) $value) : self::read($value, 'count', $path),
            'currency' => is_string($value) && preg_match('/^[a-z]{3}$/iD', $value) ? $value : $wrong('three letters, such as EUR'),
            // Scrip's own API spells it with one l.
            'status' => $value === 'canceled' ? 'cancelled' : (in_array($value, self::STATUSES, true) ? $value : $wrong('one of ' . implode(', ', self::STATUSES))),
            default => self::fields($value, self::PARTS[$kind], $path),
        };
    }
}
