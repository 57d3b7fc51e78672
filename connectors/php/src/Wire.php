<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * Request builders. See docs/openapi.yaml.
 *
 * @internal
 */
final class Wire
{
    /** The built-in shipping product. */
    public const SHIPPING = 'prod_5h1pp1ng';
    public const NO_SHIPPING = ['product_id' => self::SHIPPING, 'quantity' => 1, 'amount' => 0];
    public const TIER = 'promotion_tier';
    /** In JSON, an entry of given.lines is about as long as ten zeros of given.items. */
    private const SPARSE_ENTRY_COST = 10;
    private const AS_TYPED = [
        '/[\t-\r\x{85}\p{Z}\x{115f}\x{1160}\x{2800}\x{3164}\x{ffa0}]/u' => ' ',
        '/[\p{Pd}\x{2d7}\x{2043}\x{2212}\x{2500}\x{2501}\x{2796}]|(?<![\p{Hiragana}\p{Katakana}ーｰ])[ーｰ]/u' => '-',
        '/[\p{Cc}\p{Cf}\x{34f}\x{180b}-\x{180f}\x{fe00}-\x{fe0f}\x{e0100}-\x{e01ef}]/u' => '',
    ];

    /** The line ID is omitted, because Scrip would read source_id as a product ID. */
    public static function item(array $line): array
    {
        return self::omitNulls([
            'product_id' => (string) $line['productId'],
            'sku_id' => self::text($line['skuId'] ?? null),
            'product' => self::omitNulls(['name' => self::text($line['name'] ?? null)]) ?: null,
            'quantity' => $line['quantity'],
            'measured' => ($line['measured'] ?? false) ?: null,
            'amount' => $line['amount'],
            'metadata' => self::metadata($line),
        ]);
    }

    /** @return list<array<string, mixed>> one line, or none if shipping costs nothing */
    public static function shipping(int $amount): array
    {
        return $amount ? [['amount' => $amount] + self::NO_SHIPPING] : [];
    }

    /** A name alone does not identify a customer. */
    public static function customer(array $basket): ?array
    {
        $customer = $basket['customer'] ?? [];
        $names = self::omitNulls([
            'source_id' => self::text($customer['id'] ?? null),
            'email' => self::text($customer['email'] ?? null),
            'phone' => self::text($customer['phone'] ?? null),
        ]);
        return $names ? $names + self::omitNulls(['name' => self::text($customer['name'] ?? null), 'metadata' => self::metadata($customer)]) : null;
    }

    /** An empty array would become a list in JSON. */
    public static function metadata(array $of): ?array
    {
        return ($of['metadata'] ?? null) ?: null;
    }

    public static function voucher(string $code, array $more = []): array
    {
        return ['object' => 'voucher', 'id' => $code] + self::omitNulls($more);
    }

    /** A discount of a completed sale. Promotions use the shorter form, so that 128 of them on 500 lines fit into a request. */
    public static function given(array $given): array
    {
        $dense = ['amount' => $given['amount'], 'items' => $given['items']];
        if (!isset($given['promotion'])) {
            return self::voucher($given['code'], ['given' => $dense]);
        }

        $lines = [];
        foreach (array_filter($given['items']) as $line => $amount) {
            $lines[] = ['line' => $line, 'amount' => $amount];
        }
        $isSparse = count($lines) * self::SPARSE_ENTRY_COST < count($given['items']);

        return ['object' => self::TIER, 'id' => $given['code'], 'given' => $isSparse ? ['amount' => $given['amount'], 'lines' => $lines] : $dense];
    }

    /** The fields that identify a discount: its code and, if it has one, its promotion. */
    public static function identity(array $discount): array
    {
        return self::omitNulls(['code' => $discount['code'], 'promotion' => $discount['promotion'] ?? null]);
    }

    /** @return list<string> */
    public static function promotionIds(array $discounts): array
    {
        return array_column(array_filter($discounts, static fn (array $discount): bool => isset($discount['promotion'])), 'code');
    }

    /** The code or tier ID that was redeemed. */
    public static function codeOf(array $redemption): string
    {
        return $redemption['promotion_tier']['id'] ?? $redemption['voucher']['code'] ?? '';
    }

    public static function session(?string $key, ?bool $paying = null): ?array
    {
        return self::text($key) === null ? null : self::omitNulls(['type' => 'LOCK', 'key' => $key, 'paying' => $paying ?: null]);
    }

    public static function post(string $path, array $body, array $more = []): array
    {
        return ['method' => 'POST', 'path' => $path, 'body' => self::omitNulls($body)] + $more;
    }

    /** When the granted reservation expires. Counting from $sentAt makes it independent of Scrip's clock. */
    public static function reservationEnd(array $body, int $sentAt): int
    {
        // If the request has no unit, the response uses seconds or milliseconds.
        return $sentAt + ($body['session']['ttl'] ?? 0) * (($body['session']['ttl_unit'] ?? '') === 'SECONDS' ? 1000 : 1);
    }

    public static function endSession(string $key): array
    {
        return ['method' => 'DELETE', 'path' => '/v1/sessions/' . rawurlencode($key)];
    }

    /** Scrip returns a code's canonical spelling, while shoppers vary case and whitespace. */
    public static function sameCode(string $one, string $other): bool
    {
        return self::folded($one) === self::folded($other);
    }

    /** Normalizes a code like the server: full-width letters, Unicode spaces and dashes, and grouping. */
    public static function folded(string $code): string
    {
        $narrow = static fn (array $wide): string => chr(mb_ord($wide[0], 'UTF-8') - mb_ord('！', 'UTF-8') + ord('!'));
        $typed = preg_replace_callback('/[！-～]/u', $narrow, $code) ?? $code;
        $typed = trim(preg_replace(array_keys(self::AS_TYPED), self::AS_TYPED, $typed) ?? $typed);
        return mb_strtoupper(mb_strtolower(preg_match('/^[0-9 ]+$/D', $typed) ? str_replace(' ', '', $typed) : $typed, 'UTF-8'), 'UTF-8');
    }

    /** The entry of a list that has this code. */
    public static function withCode(array $list, string $code): ?array
    {
        foreach ($list as $entry) {
            if (self::sameCode($entry['code'], $code)) {
                return $entry;
            }
        }
        return null;
    }

    public static function digest(string|array $value): string
    {
        return substr(hash('sha256', is_string($value) ? $value : self::json($value)), 0, 24);
    }

    public static function json(array $value): string
    {
        return json_encode($value, JSON_THROW_ON_ERROR | JSON_INVALID_UTF8_SUBSTITUTE);
    }

    /** Formats a value for an error message. */
    public static function shown(mixed $value): string
    {
        return is_scalar($value) ? var_export($value, true) : get_debug_type($value);
    }

    /** Omits null fields, which Scrip would treat as deletions. */
    public static function omitNulls(array $fields): array
    {
        return array_filter($fields, static fn (mixed $field): bool => $field !== null);
    }

    public static function text(int|string|null $value): ?string
    {
        return $value === null || $value === '' ? null : (string) $value;
    }
}
