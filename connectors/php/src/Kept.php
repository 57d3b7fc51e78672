<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** What a cart gets while Scrip gives no answer, and the parts of a quote that need none. */
final class Kept
{
    /** A cart that was left for longer does not get the discount of a code that may have ended since. */
    private const LAST_ANSWER_MILLIS_MAX = 24 * 3_600_000;

    /**
     * Lines keep what they had, or a part of it if they have shrunk. New lines get nothing, and new codes are "unchecked".
     * With $now, an answer from more than a day before no longer holds, unless the order is placed.
     */
    public static function quote(array $cart, ?array $last, string $language = 'en', ?int $now = null): array
    {
        $known = $last !== null && self::holds($last['basis'], $cart, $now)
            ? $last
            : ['discounts' => [], 'gifts' => [], 'basis' => ['reserved' => $last['basis']['reserved'] ?? []] + self::basis($cart, 0)];
        // The basis stays that of Scrip's answer. So a line that shrinks and grows again has what it had.
        $basis = $known['basis'] + ['given' => $known['discounts']];
        $quote = ['source' => 'last', 'discounts' => [], 'gifts' => [], 'refused' => [], 'basis' => $basis];
        foreach ($cart['codes'] as $code) {
            $had = Wire::withCode($known['discounts'], $code) ? Wire::withCode($basis['given'], $code) : null;
            if ($had === null || Wire::withCode($quote['discounts'], $code)) {
                $quote['refused'][] = Reasons::refusal($code, ['key' => $had ? 'duplicate' : 'unchecked'], $language);
                continue;
            }
            $gifts = array_filter($known['gifts'], static fn (array $gift): bool => Wire::sameCode($gift['code'], $code));
            $gifts = array_map(static fn (array $gift): array => ['code' => $code] + $gift, array_values($gifts));
            array_push($quote['gifts'], ...$gifts);
            $quote['discounts'][] = self::withGifts($cart, self::discount($cart, ['code' => $code] + $had, $basis, $quote['discounts']), $gifts);
        }
        return $quote;
    }

    /**
     * What all codes together take off.
     *
     * @return array{amount: int, lines: array<string, int>, shipping: int}
     */
    public static function totals(array $discounts): array
    {
        $lines = [];
        foreach ($discounts as $discount) {
            foreach ($discount['lines'] as $id => $share) {
                $lines[$id] = ($lines[$id] ?? 0) + $share;
            }
        }
        $sum = static fn (string $field): int => array_sum(array_column($discounts, $field));
        return ['amount' => $sum('amount'), 'lines' => $lines, 'shipping' => $sum('shipping')];
    }

    public static function basis(array $cart, int $at): array
    {
        $lines = array_map(static fn (array $line): array => [$line['quantity'], $line['amount']], array_column($cart['lines'], null, 'id'));
        return ['currency' => strtoupper($cart['currency']), 'at' => $at, 'lines' => $lines, 'reserved' => []];
    }

    /** Makes the lines free that the shop has added for the gifts of a code, for as many units as it gives, and adds up. */
    public static function withGifts(array $cart, array $discount, array $gifts): array
    {
        $units = array_sum(array_column($gifts, 'quantity'));
        foreach ($cart['lines'] as $line) {
            if ($units > 0 && Wire::sameCode($line['giftOf'] ?? '', $discount['code'])) {
                $discount['lines'][$line['id']] = Money::portion($line['amount'], $units, $line['quantity']);
                $units -= $line['quantity'];
            }
        }
        return ['lines' => array_filter($discount['lines']), 'amount' => array_sum($discount['lines']) + $discount['shipping']] + $discount;
    }

    private static function holds(array $basis, array $cart, ?int $now): bool
    {
        $fresh = $now === null || ($cart['placed'] ?? false) || $now - $basis['at'] <= self::LAST_ANSWER_MILLIS_MAX;
        return $fresh && $basis['currency'] === strtoupper($cart['currency']);
    }

    private static function discount(array $cart, array $had, array $basis, array $earlier): array
    {
        $taken = self::totals($earlier);
        $lines = [];
        foreach ($cart['lines'] as $line) {
            [$quantity, $amount] = $basis['lines'][$line['id']] ?? [0, 0];
            $share = isset($line['giftOf']) ? 0 : $had['lines'][$line['id']] ?? 0;
            $left = $line['amount'] - ($taken['lines'][$line['id']] ?? 0);
            $lines[$line['id']] = min(Money::portion($share, $line['quantity'], $quantity), Money::portion($share, $line['amount'], $amount), $left);
        }
        $left = ($cart['shipping'] ?? 0) - $taken['shipping'];
        return ['lines' => $lines, 'shipping' => isset($had['freeShipping']) ? $left : min($had['shipping'], $left)] + $had;
    }
}
