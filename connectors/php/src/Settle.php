<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;

/** From an order as it is now, and the note of what Scrip knows, follows the next request. Nothing here waits, sends or stores. */
final class Settle
{
    private const STATUSES = ['open' => null, 'placed' => 'CREATED', 'paid' => 'PAID', 'fulfilled' => 'FULFILLED'];

    /**
     * @param int $historyBefore orders that were placed before it, in milliseconds since 1970, are history
     * @param bool $keepCodesOfCancelled a cancellation gives back what cards paid, and leaves codes used
     */
    public function __construct(private readonly int $historyBefore, private readonly bool $keepCodesOfCancelled)
    {
    }

    /**
     * The first step that Scrip has not refused before. Without a step the order is settled, as far as the problems let it.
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
                return [$step, $problems];
            }
            $problems[] = $refusal;
        }
        return [null, $problems];
    }

    /** Without the key, which changes with each step that was done in between. */
    public static function nameOf(array $request): string
    {
        return Wire::digest([$request['path'], $request['body'] ?? null]);
    }

    /** As POST /v1/orders/import takes it. Null if it was no sale. */
    public static function pastOrder(array $order): ?array
    {
        if (in_array($order['status'], ['open', 'cancelled'], true)) {
            return null;
        }
        $note = new Note();
        $note->orderId = $order['id'];
        $sold = new Redemptions($order, $note);
        return $sold->orderBody() + Wire::said([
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
        // Money goes back first: what a card no longer pays must not be in the way of what takes its place.
        yield from $redemptions->refunds();
        if (!($note->basket['hasReturns'] ?? false)) {
            yield from $steps->rollBacks($redemptions->leaving());
        }
        // A redemption does not change the lines of an order that is paid.
        $writeFirst = $note->written !== null && !$note->hasRedemptions();
        if ($writeFirst) {
            yield from $this->write($order, $redemptions, $note);
        }
        yield from $redemptions->sales();
        if (!$writeFirst && $order['status'] !== 'open') {
            yield from $this->write($order, $redemptions, $note);
        }
        yield from $redemptions->returns();
        // No redemption ends the session of an order without codes, but a timed-out validation may have reserved one.
        $unredeemed = $order['status'] !== 'open' && $order['discounts'] === [] && $this->past($order, $note) === [];
        yield from $steps->releases([$unredeemed ? $order['cartId'] ?? null : null, ...array_column($order['cards'] ?? [], 'session')]);
    }

    private function cancellation(array $order, Note $note): iterable
    {
        $steps = new Steps($note);
        // First, so that Scrip refuses a redemption that is still on its way.
        if (!$note->cancelled) {
            $body = ['source_id' => $note->orderId, 'status' => 'CANCELED'] + $this->past($order, $note)
                + ($note->written === null && $note->basket === null ? self::unknownOrder($order, $note) : []);
            yield ['request' => Wire::post('/v1/orders', $body), 'effect' => ['kind' => 'cancel']];
        }
        // Whether or not the project rolls cancelled orders back by itself: Scrip gives nothing back twice.
        yield from $steps->rollBacks([...$note->cards, ...($this->keepCodesOfCancelled ? [] : $note->codes)]);
        yield from $steps->releases([$this->past($order, $note) === [] ? $order['cartId'] ?? null : null, ...array_column($order['cards'] ?? [], 'session')]);
    }

    /** What was ordered, and by whom, for an order that is cancelled before Scrip has heard of it. */
    private static function unknownOrder(array $order, Note $note): array
    {
        try {
            $order = Input::sale($order);
            return (new Redemptions($order, $note))->orderBody() + ['customer' => Wire::customer($order)];
        } catch (RangeException) {
            // A cancellation holds, whatever the figures are.
            return [];
        }
    }

    private function write(array $order, Redemptions $redemptions, Note $note): iterable
    {
        // Lines and amounts of an order with redemptions are those that the redemptions have said, unless these had to say too much.
        $body = ['source_id' => $note->orderId, 'status' => self::STATUSES[$order['status']]]
            + ($note->hasRedemptions() ? [] : $redemptions->orderBody() + ['discount_amount' => $redemptions->sale->discount()] + $this->past($order, $note));
        $digest = Wire::digest($body);
        if ($redemptions->saysTooMuch()) {
            $body += $redemptions->orderBody();
            // Each change says too much again, and gives the redemptions new ids.
            $digest = Wire::digest([$body, array_column([...$note->codes, ...$note->cards], 'redemption')]);
        }
        $customer = Wire::customer($order);
        if ($digest !== $note->written) {
            $request = Wire::post('/v1/orders', $body + ['customer' => $note->named ? null : $customer]);
            yield ['request' => $request, 'effect' => ['kind' => 'write', 'digest' => $digest, 'named' => $customer !== null]];
        }
    }

    /** The fields that make an order one of the past, if it is. */
    private function past(array $order, Note $note): array
    {
        $placed = strtotime($order['placedAt'] ?? '');
        $plain = $note->basket === null && $order['discounts'] === [] && ($order['cards'] ?? []) === [];
        return $plain && $placed !== false && $placed * 1000 < $this->historyBefore ? ['past' => true, 'created_at' => $order['placedAt']] : [];
    }
}
