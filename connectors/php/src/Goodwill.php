<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * The refunds of an order without a return. A return raises their sum, and an order change lowers it.
 *
 * @internal
 */
final class Goodwill
{
    private readonly int $total;

    /** @param int $cash what the kept goods have cost in cash */
    public function __construct(array $order, int $cash, private readonly Note $note)
    {
        $isPaid = in_array($order['status'], ['paid', 'fulfilled'], true);

        $this->total = $isPaid ? max(min($order['goodwill'] ?? 0, $cash), 0) : 0;
    }

    /** Returns the recorded sum after an order change. */
    public function kept(): int
    {
        return min($this->note->goodwill, $this->total);
    }

    /** Returns how far an order change lowers the recorded sum, or null if there is none. */
    public function reduction(): ?int
    {
        return $this->note->goodwill > 0 ? $this->note->goodwill - $this->kept() : null;
    }

    public function isLowered(): bool
    {
        return $this->kept() !== $this->note->goodwill;
    }

    /** @param array $basket the order's current one, which Scrip has if the order is only written */
    public function refunds(array $basket): iterable
    {
        $amount = $this->total - $this->note->goodwill;
        if ($amount <= 0) {
            return;
        }

        $path = '/v1/orders/' . rawurlencode($this->note->orderId) . '/returns';
        $request = (new Steps($this->note))->keyed($path, ['amount' => $amount, 'reason' => 'Refunded in the shop']);
        $known = $this->note->needsReports() ? $this->note->basket : $basket;

        yield ['request' => $request, 'effect' => ['kind' => 'goodwill', 'total' => $this->total, 'basket' => $known]];
    }
}
