<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;

/** Amounts are integers in minor units, and each is rounded once. */
final class Money
{
    /** The largest integer that all JSON parsers represent exactly. */
    public const MAX = 9007199254740991;

    /** The server's decimal places. */
    private const UNUSUAL_DIGITS = [
        'BHD' => 3, 'BIF' => 0, 'CLF' => 4, 'CLP' => 0, 'DJF' => 0, 'GNF' => 0, 'IQD' => 3, 'ISK' => 0, 'JOD' => 3,
        'JPY' => 0, 'KMF' => 0, 'KRW' => 0, 'KWD' => 3, 'LYD' => 3, 'OMR' => 3, 'PYG' => 0, 'RWF' => 0, 'TND' => 3,
        'UGX' => 0, 'UYI' => 0, 'UYW' => 4, 'VND' => 0, 'VUV' => 0, 'XAF' => 0, 'XOF' => 0, 'XPF' => 0,
    ];

    public static function digitsOf(string $currency): int
    {
        return self::UNUSUAL_DIGITS[strtoupper($currency)] ?? 2;
    }

    /** Rounds half away from zero, by the decimal digits: 1.005 is 101 cents. */
    public static function toMinor(int|float|string $major, string $currency): int
    {
        // A float has 15 reliable digits. This format is independent of settings and locale.
        $text = is_float($major) ? sprintf('%.14e', $major) : trim((string) $major);
        if (!preg_match('/^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/iD', $text, $parts)) {
            throw new RangeException("\"$text\" is not a valid amount");
        }
        $point = strlen($parts[2]) + (int) ($parts[4] ?? 0) + self::digitsOf($currency);
        if ($point < 0) {
            return 0;
        }
        $digits = str_pad($parts[2] . ($parts[3] ?? ''), $point + 1, '0');
        $whole = ltrim(substr($digits, 0, $point), '0');
        $rounded = strlen($whole) > 16 ? PHP_INT_MAX : (int) $whole + ((int) $digits[$point] >= 5 ? 1 : 0);
        if ($rounded > self::MAX) {
            throw new RangeException("$text is too large for an amount");
        }
        return $parts[1] === '-' ? -$rounded : $rounded;
    }

    /** Returns a decimal string, such as "28.98". */
    public static function toMajor(int $amount, string $currency): string
    {
        $digits = self::digitsOf($currency);
        $text = str_pad((string) abs($amount), $digits + 1, '0', STR_PAD_LEFT);
        return ($amount < 0 ? '-' : '') . ($digits === 0 ? $text : substr_replace($text, '.', -$digits, 0));
    }

    /**
     * Splits an amount by weight, using the largest remainder method. As in Scrip, ties go to the first. Weights that are all 0
     * count as equal.
     *
     * @param list<int> $weights
     * @return list<int>
     */
    public static function split(int $amount, array $weights): array
    {
        $weights = array_map(static fn (mixed $weight): int => self::whole($weight, 'a weight'), array_values($weights));
        if ($amount < 0) {
            return array_map(static fn (int $share): int => -$share, self::split(-$amount, $weights));
        }
        if ($weights === [] ? $amount > 0 : min($weights) < 0) {
            throw new RangeException("$amount cannot be split over the weights [" . implode(', ', $weights) . ']');
        }
        $parts = array_sum($weights) > 0 ? $weights : array_fill(0, count($weights), 1);
        $all = array_sum($parts);
        $divided = array_map(static fn (int $part): array => self::timesOver($amount, $part, $all), $parts);
        $shares = array_column($divided, 0);
        $rests = array_column($divided, 1);
        arsort($rests);
        foreach (array_slice(array_keys($rests), 0, $amount - array_sum($shares)) as $at) {
            $shares[$at]++;
        }
        return $shares;
    }

    /** Prorates $amount to $some of $all units, capped at $amount. */
    public static function portion(int $amount, int|float $some, int|float $all): int
    {
        if ($some >= $all) {
            return $amount;
        }

        $scale = is_int($some) && is_int($all) ? 1 : 1000;
        $weight = static fn (int|float $units): int => $scale === 1 ? $units : (int) round($units * $scale);

        return self::split($amount, [$weight($some), $weight($all - $some)])[0];
    }

    /** Rounds a quantity to the three decimals that Scrip accepts. A whole one is an integer. */
    public static function quantity(int|float $quantity): int|float
    {
        $rounded = is_int($quantity) ? $quantity : round($quantity, 3);

        return is_float($rounded) && floor($rounded) === $rounded ? (int) $rounded : $rounded;
    }

    /**
     * Each card's share of a refund, by payment ID or else by index, in proportion to the unrefunded payments.
     *
     * @param array{total: int, cards?: list<array{id?: string, amount: int, refunded?: int}>} $order
     * @return array<string, int>
     */
    public static function cardShares(array $order, int $refund, int $refundedInMoney = 0): array
    {
        $money = self::whole($order['total'] ?? null, 'order.total') - $refundedInMoney;
        $paid = [];
        foreach ($order['cards'] ?? [] as $at => $card) {
            $amount = self::whole($card['amount'] ?? null, "order.cards[$at].amount");
            $paid[$card['id'] ?? $at] = max(0, $amount - self::whole($card['refunded'] ?? 0, "order.cards[$at].refunded"));
            $money -= $amount;
        }
        $weights = [...array_values($paid), max(0, $money)];
        return array_combine(array_keys($paid), array_slice(self::split(max(0, min($refund, array_sum($weights))), $weights), 0, -1));
    }

    /** Accepts 1999.0 and "1999", but not "20.00", which is probably in major units. */
    public static function whole(mixed $amount, string $what): int
    {
        $whole = is_int($amount) || (is_float($amount) && floor($amount) === $amount) || (is_string($amount) && preg_match('/^-?\d+$/D', $amount));
        if (!$whole || abs((float) $amount) > self::MAX) {
            throw new RangeException("$what must be a whole number, but is " . Wire::shown($amount));
        }
        return (int) $amount;
    }

    /**
     * Quotient and remainder of $amount * $part / $all, bit by bit: the product may not fit into an integer.
     *
     * @return array{int, int}
     */
    private static function timesOver(int $amount, int $part, int $all): array
    {
        $quotient = 0;
        $rest = 0;
        foreach (str_split(decbin($amount)) as $bit) {
            $rest = 2 * $rest + (int) $bit * $part;
            $quotient = 2 * $quotient + intdiv($rest, $all);
            $rest %= $all;
        }
        return [$quotient, $rest];
    }
}
