<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;

/**
 * Derives the next request from an order's current and acknowledged states.
 *
 * @internal
 */
final class Settle
{
    private const STATUSES = ['open' => null, 'placed' => 'CREATED', 'paid' => 'PAID', 'fulfilled' => 'FULFILLED'];

    /**
     * @param int $historyBefore orders that were placed before it, in Unix milliseconds, are history
     * @param bool $keepCodesOfCancelled cancellation refunds gift cards but does not roll back codes
     */
    public function __construct(private readonly int $historyBefore, private readonly bool $keepCodesOfCancelled)
    {
    }

    /**
     * Returns the first step that Scrip has not rejected. No step means that the order is settled, apart from its problems.
     *
     * @param ?array $order null if the shop has deleted it
     * @return array{?array{request: array<string, mixed>, effect: array<string, mixed>}, list<string>}
     */
    public function next(?array $order, Note $note): array
    {
        $steps = match ($order['status'] ?? null) {
            null => (new Steps($note))->rollBacks($note->placed ? [] : $note->cards),
            'cancelled' => $this->cancellation($order, $note),
            'open', 'placed', 'paid', 'fulfilled' => $this->steps($order, $note),
        };
        $problems = [];
        foreach ($steps as $step) {
            $refusal = $note->refusals[self::nameOf($step['request'])] ?? null;
            if ($refusal === null) {
                return [$this->withPayment($step, $order, $note) ?? $step, $problems];
            }
            $problems[] = $refusal;
        }
        return [null, $problems];
    }

    /** Returns the last redemption of a paid order in the form that also pays it, unless Scrip has rejected that form. */
    private function withPayment(array $step, ?array $order, Note $note): ?array
    {
        $isNewlyPaid = ($order['status'] ?? null) === 'paid' && $note->written === null;
        if (!$isNewlyPaid || empty($step['canPay'])) {
            return null;
        }

        $step['request']['body']['order'] += self::statusBody($order, $note);
        $step['effect']['writtenIfPaid'] = Wire::digest(self::statusBody($order, $note));

        $wasRejected = isset($note->refusals[self::nameOf($step['request'])]);

        return $wasRejected ? null : $step;
    }

    /** Excludes the idempotency key, which changes with every completed step. */
    public static function nameOf(array $request): string
    {
        return Wire::digest([$request['path'], $request['body'] ?? null]);
    }

    /** Returns an entry for POST /v1/orders/import, or null if the order was not a sale. */
    public static function pastOrder(array $order): ?array
    {
        if (in_array($order['status'], ['open', 'cancelled'], true)) {
            return null;
        }
        $note = new Note();
        $note->orderId = $order['id'];
        $sold = new Redemptions($order, $note);
        return $sold->orderBody() + Wire::omitNulls([
            'status' => self::STATUSES[$order['status']],
            'discount_amount' => $sold->sale->discount(),
            'customer' => Wire::customer($order),
            'past' => true,
            'created_at' => $order['placedAt'] ?? throw new RangeException('order.placedAt is missing'),
        ]);
    }

    private function steps(array $order, Note $note): iterable
    {
        $steps = new Steps($note);
        $redemptions = new Redemptions($order, $note);
        // Refund first, so that an old card payment does not block its replacement.
        yield from $redemptions->refunds();
        if (!($note->basket['hasReturns'] ?? false)) {
            yield from $steps->rollBacks($redemptions->leaving());
        }
        // A redemption does not change the lines of an order that is paid.
        $writeFirst = $note->written !== null && !$note->needsReports();
        if ($writeFirst) {
            yield from $this->write($order, $redemptions, $note);
        }
        yield from $redemptions->sales();
        if (!$writeFirst && $order['status'] !== 'open') {
            yield from $this->write($order, $redemptions, $note);
        }
        yield from $redemptions->returns();
        yield from $this->past($order, $note) === [] ? $redemptions->goodwill->refunds($redemptions->basket) : [];
        // No redemption ends the session of an order without codes, but a timed-out validation may have reserved one.
        $unredeemed = $order['status'] !== 'open' && $order['discounts'] === [] && $this->past($order, $note) === [];
        yield from $steps->releases([$unredeemed ? $order['cartId'] ?? null : null, ...array_column($order['cards'] ?? [], 'session')]);
    }

    private function cancellation(array $order, Note $note): iterable
    {
        $steps = new Steps($note);
        // Cancel first, so that Scrip declines any redemption still in flight.
        if (!$note->cancelled) {
            $body = ['source_id' => $note->orderId, 'status' => 'CANCELED'] + $this->past($order, $note)
                + ($this->keepCodesOfCancelled ? ['keep_codes' => true] : [])
                + ($note->written === null && $note->basket === null ? self::unknownOrder($order, $note) : []);
            yield ['request' => Wire::post('/v1/orders', $body), 'effect' => ['kind' => 'cancel']];
        }
        // Safe although a cancellation rolls back too: Scrip never refunds twice.
        yield from $steps->rollBacks([...$note->cards, ...($this->keepCodesOfCancelled ? [] : $note->codes)]);
        yield from $steps->releases([$this->past($order, $note) === [] ? $order['cartId'] ?? null : null, ...array_column($order['cards'] ?? [], 'session')]);
    }

    /** The lines and customer of an order that was cancelled before it reached Scrip. */
    private static function unknownOrder(array $order, Note $note): array
    {
        try {
            $order = Input::sale($order);
            return (new Redemptions($order, $note))->orderBody() + ['customer' => Wire::customer($order)];
        } catch (RangeException) {
            // A cancellation applies even if the amounts are invalid.
            return [];
        }
    }

    private function write(array $order, Redemptions $redemptions, Note $note): iterable
    {
        // The redemptions have already recorded the lines and amounts, unless they had to overstate the total.
        $body = self::statusBody($order, $note)
            + ($note->needsReports() ? [] : $redemptions->orderBody() + ['discount_amount' => $redemptions->sale->discount()] + $this->past($order, $note));
        $digest = Wire::digest($body);
        if ($redemptions->overstatesTotal()) {
            $body += $redemptions->orderBody();
            // Each change overstates the total again and assigns new redemption IDs.
            $digest = Wire::digest([$body, array_column([...$note->codes, ...$note->cards], 'redemption')]);
        }
        $customer = Wire::customer($order);
        if ($digest !== $note->written) {
            $request = Wire::post('/v1/orders', $body + ['customer' => $note->named ? null : $customer]);
            $effect = ['kind' => 'write', 'digest' => $digest, 'named' => $customer !== null];
            yield ['request' => $request, 'effect' => $effect + ['paid' => self::paidEdit($order, $redemptions, $note)]];
        }
    }

    /** Returns what a write must leave in Scrip if it edits a paid order, or null. */
    private static function paidEdit(array $order, Redemptions $redemptions, Note $note): ?array
    {
        $isPaidEdit = !$note->needsReports() && $note->written !== null && in_array($order['status'], ['paid', 'fulfilled'], true);

        return $isPaidEdit ? ['amount' => $redemptions->sale->amount, 'basket' => $redemptions->basket] : null;
    }

    private static function statusBody(array $order, Note $note): array
    {
        return ['source_id' => $note->orderId, 'status' => self::STATUSES[$order['status']]];
    }

    /** Returns the additional fields of a historical order. */
    private function past(array $order, Note $note): array
    {
        $placed = strtotime($order['placedAt'] ?? '');
        $plain = $note->basket === null && $order['discounts'] === [] && ($order['cards'] ?? []) === [];
        return $plain && $placed !== false && $placed * 1000 < $this->historyBefore ? ['past' => true, 'created_at' => $order['placedAt']] : [];
    }
}
