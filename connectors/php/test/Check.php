<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use RuntimeException;

final class Check
{
    /** Strict, but for the order of fields. */
    public static function same(mixed $got, mixed $want, string $what = ''): void
    {
        if (self::sorted($got) !== self::sorted($want)) {
            throw new RuntimeException("$what\n   got " . json_encode(self::sorted($got)) . "\n  want " . json_encode(self::sorted($want)));
        }
    }

    /** Of a value, the fields that $like has. */
    public static function partLike(mixed $value, mixed $like): mixed
    {
        if (!is_array($value) || !is_array($like)) {
            return $value;
        }
        $part = static fn (int|string $key): mixed => self::partLike($value[$key] ?? null, $like[$key]);
        return array_combine(array_keys($like), array_map($part, array_keys($like)));
    }

    /** Masks message texts, which the server may reword. */
    public static function withoutWording(mixed $value): mixed
    {
        if (!is_array($value)) {
            return $value;
        }
        return (empty($value['message']) ? [] : ['message' => true]) + array_map(self::withoutWording(...), $value);
    }

    private static function sorted(mixed $value): mixed
    {
        if (!is_array($value)) {
            return $value;
        }
        ksort($value);
        return array_map(self::sorted(...), $value);
    }
}
