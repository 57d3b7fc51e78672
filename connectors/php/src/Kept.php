<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The fallback quote for outages, and the quote calculations that need no server. */
final class Kept
{
    /** Older quotes are not reused, because their codes may have expired. */
    private const QUOTE_AGE_MILLIS_MAX = 24 * 3_600_000;

    /**
     * Lines keep their discounts, prorated if they have shrunk. New lines get none, and new codes are "unchecked". With $now, a
     * quote expires after a day unless the order is placed.
     */
    public static function quote(array $cart, ?array $last, string $language = 'en', ?int $now = null): array
    {
        $known = $last !== null && self::isReusable($last['basis'], $cart, $now)
            ? $last
            : ['discounts' => [], 'gifts' => [], 'basis' => ['reserved' => $last['basis']['reserved'] ?? []] + self::basis($cart, 0)];
        // Keep the original basis, so a line that shrinks and grows again regains its discount.
        $basis = $known['basis'] + ['given' => $known['discounts']];
        $quote = ['source' => 'last', 'discounts' => [], 'gifts' => [], 'refused' => [], 'basis' => $basis];
        $promotions = empty($cart['automaticPromotions']) ? [] : Wire::promotionIds($known['discounts']);
        foreach ([...$promotions, ...$cart['codes']] as $code) {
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
     * Sums the discounts of all codes and promotions.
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

    /** Discounts a code's gift lines in full, up to the granted quantity, and totals the discount. */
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

    private static function isReusable(array $basis, array $cart, ?int $now): bool
    {
        $fresh = $now === null || ($cart['placed'] ?? false) || $now - $basis['at'] <= self::QUOTE_AGE_MILLIS_MAX;
        return $fresh && $basis['currency'] === strtoupper($cart['currency']);
    }

    private static function discount(array $cart, array $had, array $basis, array $earlier): array
    {
        $taken = self::totals($earlier);
        $lines = [];
        foreach (array_filter($cart['lines'], static fn (array $line): bool => $line['amount'] >= 0) as $line) {
            [$quantity, $amount] = $basis['lines'][$line['id']] ?? [0, 0];
            $share = isset($line['giftOf']) ? 0 : $had['lines'][$line['id']] ?? 0;
            $left = $line['amount'] - ($taken['lines'][$line['id']] ?? 0);
            $lines[$line['id']] = min(Money::portion($share, $line['quantity'], $quantity), Money::portion($share, $line['amount'], $amount), $left);
        }
        $left = ($cart['shipping'] ?? 0) - $taken['shipping'];
        return ['lines' => $lines, 'shipping' => isset($had['freeShipping']) ? $left : min($had['shipping'], $left)] + $had;
    }
}
