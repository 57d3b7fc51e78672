<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;
use UnexpectedValueException;

/**
 * With automatic promotions, a response has the order only once. This derives each offer's share of each item from it.
 *
 * @internal
 */
final class Allocation
{
    /** @var array<int, int> by item, the discount on the units that the shop sent */
    public array $shares = [];
    /** @var array<int, int> by item, the free units that the offer added */
    public array $added = [];

    private function __construct(public readonly array $offer, public readonly array $terms)
    {
    }

    /**
     * Returns the discounts in order of application. Throws if their amounts do not fit the $sent items.
     *
     * @param Closure(array): array $termsOf returns an offer's discount
     * @return list<self>
     */
    public static function all(array $order, array $sent, Closure $termsOf): array
    {
        $items = $order['items'] ?? [];
        if (count($items) < count($sent)) {
            throw new UnexpectedValueException('the response lacks items of the cart');
        }

        $byId = [];
        foreach ($order['offers'] ?? [] as $offer) {
            if ($offer['level'] !== 'PAYMENT') {
                $byId[$offer['id']] = new self($offer, $termsOf($offer));
            }
        }

        foreach ($items as $at => $item) {
            self::allocateItem($byId, $at, $item, $sent[$at] ?? []);
        }

        self::allocateOrderOffers($byId, $items);

        foreach ($sent as $at => $item) {
            $shares = array_column(array_column($byId, 'shares'), $at);
            if (min([0, ...$shares]) < 0 || array_sum($shares) > max($item['amount'], 0)) {
                throw new UnexpectedValueException("line $at of the response does not match the cart");
            }
        }

        return array_values($byId);
    }

    /** Free units join a line of the same product, if there is one. The shop keeps them in a line of their own. */
    private static function allocateItem(array $byId, int $at, array $item, array $sent): void
    {
        $addedUnits = (int) (($item['quantity'] ?? 0) - ($sent['quantity'] ?? 0));
        $addedValue = ($item['amount'] ?? 0) - ($sent['amount'] ?? 0);

        // A tier that was edited or deleted since the sale no longer shows its gift. It is the offer that waives whole units.
        $grantsUnits = static fn (array $adjustment): bool => ($byId[$adjustment['offer']]->terms['type'] ?? '') === 'UNIT';
        $hasKnownGiver = array_filter($item['adjustments'] ?? [], $grantsUnits) !== [];

        foreach ($item['adjustments'] ?? [] as $adjustment) {
            $allocation = $byId[$adjustment['offer']] ?? throw new UnexpectedValueException("line $at of the response has an unknown offer");

            $waivesUnits = $sent === [] || $adjustment['amount'] * $addedUnits >= $addedValue * $adjustment['quantity'];
            $isGiver = $hasKnownGiver ? $grantsUnits($adjustment) : $waivesUnits;

            $units = $isGiver ? min($adjustment['quantity'], $addedUnits) : 0;
            $value = $units > 0 ? min(Money::portion($addedValue, $units, $addedUnits), $adjustment['amount']) : 0;

            $allocation->added[$at] = $units;
            $allocation->shares[$at] = Money::whole($adjustment['amount'], 'a share') - $value;
            $addedUnits -= $units;
            $addedValue -= $value;
        }
    }

    /**
     * Order discounts are reported as one sum per item. Each takes its amount from what the earlier ones left of those
     * sums, so items and offers both add up: of the sums [600, 300], 300 takes [200, 100] and 600 takes [400, 200].
     */
    private static function allocateOrderOffers(array $allocations, array $items): void
    {
        $orderWide = array_filter($allocations, static fn (self $allocation): bool => $allocation->offer['level'] === 'ORDER');

        $rest = [];
        foreach ($items as $item) {
            $adjusted = array_sum(array_column($item['adjustments'] ?? [], 'amount'));
            $rest[] = ($item['total_applied_discount_amount'] ?? 0) - ($item['applied_payment_amount'] ?? 0) - $adjusted;
        }

        if (array_sum($rest) !== array_sum(array_column(array_column($orderWide, 'offer'), 'amount'))) {
            throw new UnexpectedValueException("the response's order discounts do not add up");
        }

        foreach ($orderWide as $allocation) {
            $allocation->shares = Money::split($allocation->offer['amount'], $rest);
            $rest = array_map(static fn (int $amount, int $share): int => $amount - $share, $rest, $allocation->shares);
        }
    }
}
