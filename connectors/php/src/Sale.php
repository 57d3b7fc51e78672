<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;

/**
 * An order in Scrip's format: undiscounted lines, and each code's discount.
 *
 * @internal
 */
final class Sale
{
    /**
     * @param list<string> $lineIds the lines that $items begins with. Shipping follows them
     * @param int $amount before codes and cards, including charges without a line, such as fees
     * @param list<array{code: string, amount: int, items: list<int>}> $given
     */
    private function __construct(
        public readonly array $lineIds,
        public readonly array $items,
        public readonly int $amount,
        public readonly array $given,
    ) {
    }

    /** The order as sold, ignoring returns. */
    public static function sold(array $order): self
    {
        $lines = array_map(static fn (array $line): array => ['returned' => 0] + $line, $order['lines']);
        return self::kept(['restReturned' => false, 'lines' => $lines] + $order);
    }

    /** The order net of returns. Throws if its amounts are inconsistent. */
    public static function kept(array $order): self
    {
        $off = Kept::totals($order['discounts']);
        $all = array_filter($order['lines'], static fn (array $line): bool => $line['quantity'] !== 0);
        self::checkFigures($order, $all, $off);
        // Sort the lines, or a different database order would look like an edit.
        usort($all, static fn (array $one, array $other): int => strcmp((string) $one['id'], (string) $other['id']));
        $units = static fn (array $line): int|float => Money::quantity($line['quantity'] - ($line['returned'] ?? 0));
        $lines = array_values(array_filter($all, $units));
        $kept = static fn (array $line, int $amount): int => Money::portion($amount, $units($line), $line['quantity']);
        $restReturned = $order['restReturned'] ?? false;
        // Scrip treats an empty item list as unchanged.
        $shipping = Wire::shipping($restReturned ? 0 : $order['shipping'] ?? 0) ?: ($lines === [] ? [Wire::NO_SHIPPING] : []);
        // Prorate a line's discounts together, or their rounding errors would add up.
        $remaining = [];
        foreach ($lines as $line) {
            $sold = array_map(static fn (array $discount): int => $discount['lines'][$line['id']] ?? 0, $order['discounts']);
            $remaining[] = Money::split($kept($line, array_sum($sold)), $sold);
        }
        $given = [];
        foreach ($order['discounts'] as $place => $discount) {
            $shares = array_column($remaining, $place);
            $shares = $shipping ? [...$shares, min($discount['shipping'], $shipping[0]['amount'])] : $shares;
            $given[] = Wire::identity($discount) + ['amount' => array_sum($shares), 'items' => $shares];
        }
        // Round the paid amount, then add the discounts. Rounded independently, they could exceed the line.
        $paid = static fn (array $line): int => $line['amount'] + ($line['tax'] ?? 0) - ($off['lines'][$line['id']] ?? 0);
        $rest = $order['total'] - array_sum(array_map($paid, $all));
        $total = $restReturned ? min($rest, 0) : $rest;
        $items = [];
        foreach ($lines as $at => $line) {
            $total += $kept($line, $paid($line));
            $amount = $kept($line, $paid($line)) + array_sum(array_column(array_column($given, 'items'), $at));
            $measured = ($line['measured'] ?? false) || is_float($line['quantity']);
            $items[] = Wire::item(['quantity' => $units($line), 'measured' => $measured, 'amount' => $amount] + $line);
        }
        $lineIds = array_map('strval', array_column($lines, 'id'));
        return new self($lineIds, [...$items, ...$shipping], max($total, 0) + array_sum(array_column($given, 'amount')), $given);
    }

    /**
     * Whether the value of returned units depends on rounding: unit amounts differ by a cent, a fraction is returned, or the order
     * costs less than its lines. A negative line limits refunds, so it counts too.
     */
    public static function needsRounding(array $order, array $line): bool
    {
        $hasFraction = is_float($line['quantity']) || is_float($line['returned']);
        if ($hasFraction || min(array_column($order['lines'], 'amount')) < 0) {
            return true;
        }

        $sold = self::sold($order);
        $shares = array_map(static fn (array $discount): int => $discount['lines'][$line['id']] ?? 0, $order['discounts']);
        $figures = [$line['amount'] + ($line['tax'] ?? 0), ...$shares];
        $uneven = array_filter($figures, static fn (int $figure): bool => $figure % $line['quantity'] !== 0);
        return $sold->amount < array_sum(array_column($sold->items, 'amount')) || ($line['returned'] < $line['quantity'] && $uneven !== []);
    }

    public function discount(): int
    {
        return array_sum(array_column($this->given, 'amount'));
    }

    private static function checkFigures(array $order, array $lines, array $off): void
    {
        self::within($off['shipping'], $order['shipping'] ?? 0, 'the discount on shipping');
        foreach ($lines as $line) {
            self::within($line['returned'] ?? 0, $line['quantity'], "the returned quantity of line {$line['id']}");
            self::within($off['lines'][$line['id']] ?? 0, max($line['amount'], 0), "the discount on line {$line['id']}");
        }
        foreach ($order['discounts'] as $discount) {
            $parts = array_sum(array_intersect_key($discount['lines'], array_column($order['lines'], null, 'id'))) + $discount['shipping'];
            if ($parts !== $discount['amount']) {
                throw new RangeException("a discount's amount is {$discount['amount']}, but its lines and shipping add up to $parts");
            }
        }
        foreach ($order['cards'] ?? [] as $at => $card) {
            self::within($card['refunded'] ?? 0, $card['amount'], "order.cards[$at].refunded");
        }
    }

    private static function within(int|float $value, int|float $most, string $what): void
    {
        if ($value > $most) {
            throw new RangeException("$what is $value, but must be from 0 to $most");
        }
    }
}
