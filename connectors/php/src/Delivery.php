<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;
use RuntimeException;
use Throwable;

/**
 * Delivers one order to Scrip. The process may crash at any point:
 *
 *   D1  A request is stored before it is sent, and retried unchanged until it gets a response. Only then is the next one computed.
 *   D2  Each write compares the row's version, so only one of several processes continues.
 *
 * @internal
 */
final class Delivery
{
    /** Ample: rolling back 628 promotion tiers and 30 codes or cards takes about 690 steps. */
    private const STEPS_MAX = 1400;
    /** Scrip retains an idempotency key for at least 24 hours. */
    private const KEY_MILLIS_MAX = 23 * 3_600_000;
    private const REQUEST_MILLIS_MAX = 10_000;
    /** Exceeds a request plus its preceding lookup. A crashed process blocks its row for this long. */
    private const LEASE_MILLIS = 30_000;
    private const BACK_OFF_SECONDS_MAX = 60;
    private const VERBS = [
        'redeem' => 'redeem', 'change' => 'change the order', 'refund' => 'refund a gift card', 'roll back' => 'roll back a redemption',
        'return' => 'record a return', 'write' => 'record the order', 'cancel' => 'cancel the order', 'release' => 'release a reservation',
        'goodwill' => 'record a refund without a return',
    ];

    private Note $note;

    public function __construct(private readonly Scrip $scrip, private readonly Store $store, private readonly Settle $settle, private Row $row)
    {
    }

    /**
     * Throws only if the store does.
     *
     * @return 'settled'|'refused'|'waiting'|'away'|'taken' away: Scrip is unavailable. taken: another process has leased the row
     */
    public function run(Shop $shop): string
    {
        try {
            $this->note = Note::read($this->row->note);
            // Lease the row before reading the order, or a slow process could send a stale state after a newer one.
            return $this->save() ?? $this->resume() ?? $this->deliver($shop->readOrder($this->row->ref));
        } catch (Throwable $error) {
            $problem = "The order could not be sent: {$error->getMessage()}.";
            ($this->scrip->log)('error', "Scrip: order {$this->row->ref}: $problem");
            // Use the last stored note, which satisfies D1 wherever the error occurred.
            return $this->store->save($this->row->with($this->later($problem))) ? 'waiting' : 'taken';
        }
    }

    private function deliver(?array $order): string
    {
        try {
            return $this->settled($order === null ? null : Input::order($order));
        } catch (RangeException $error) {
            // Not retried until the order is marked again.
            $problem = "The order data is invalid: {$error->getMessage()}.";
            ($this->scrip->log)('error', "Scrip: order {$this->row->ref}: $problem");
            return $this->finish([$problem, ...$this->note->beyond]);
        }
    }

    private function settled(?array $order): string
    {
        if ($order !== null) {
            $this->note->orderId = $order['id'];
            $this->note->placed = $this->note->placed || $order['status'] !== 'open';
        }
        for ($steps = 0; $steps < self::STEPS_MAX; $steps++) {
            [$step, $problems] = $this->settle->next($order, $this->note);
            $outcome = match (true) {
                $step === null => $this->finish([...$problems, ...$this->note->beyond]),
                !empty($step['refunds']) => $this->previewReturn($step),
                default => $this->begin($step),
            };
            if ($outcome !== null) {
                return $outcome;
            }
        }
        throw new RuntimeException('it is still not synchronized after ' . self::STEPS_MAX . ' requests');
    }

    private function finish(array $problems): string
    {
        $fields = ['done' => $this->row->marks, 'attempts' => 0, 'notBefore' => 0, 'problem' => implode("\n", $problems) ?: null];
        return $this->save($fields) ?? ($problems === [] ? 'settled' : 'refused');
    }

    /**
     * If a limit discounted two of four 100.00 shoes by half, the shop refunds 75.00 for one, and Scrip 100.00. Such a return is
     * reported as an order change, which takes the shop's amounts.
     */
    private function previewReturn(array $step): ?string
    {
        ['path' => $path, 'body' => $body] = $step['request'];
        $preview = $this->scrip->transport->send(Wire::post($path, $body + ['dry' => true]), self::REQUEST_MILLIS_MAX);
        if (!$preview->succeeded()) {
            return $preview->refused() ? $this->begin($step) : $this->wait($preview);
        }

        $agrees = array_diff_assoc($step['refunds'], array_column($preview->body['items'], 'amount', 'line')) === [];
        if ($agrees) {
            return $this->begin($step);
        }

        // No order has this digest, so the next step is a change.
        $this->note->basket['digest'] = '';

        return null;
    }

    private function begin(array $step): ?string
    {
        $sums = self::countsTwice($step) ? $this->sums($step) : null;
        if ($sums instanceof Answer) {
            return $this->wait($sums);
        }
        $this->note->pending = $step + ['since' => ($this->scrip->now)(), 'before' => $sums];
        return $this->save() ?? $this->send($step, true);
    }

    private function resume(): ?string
    {
        $pending = $this->note->pending;
        if ($pending !== null && self::countsTwice($pending) && ($this->scrip->now)() - $pending['since'] > self::KEY_MILLIS_MAX) {
            // The idempotency key may have expired. The order's totals show whether the request was applied.
            $sums = $this->sums($pending);
            if ($sums instanceof Answer) {
                return $this->wait($sums);
            }
            if ($sums !== $pending['before']) {
                $this->note->done($pending['effect'], []);
                return null;
            }
        }
        return $pending === null ? null : $this->send($pending, false);
    }

    /** Returns null if the step is complete. */
    private function send(array $step, bool $first): ?string
    {
        $kind = $step['effect']['kind'];
        $response = $this->scrip->transport->send($step['request'], self::REQUEST_MILLIS_MAX);
        // A cancellation or a user in Scrip may already have rolled it back.
        $rolledBack = ($response->body['key'] ?? null) === 'already_rolled_back' && in_array($kind, ['roll back', 'refund', 'return', 'goodwill'], true);
        if ($response->succeeded() || $rolledBack) {
            $reported = $this->note->beyond;
            $this->note->done($step['effect'], $response->body);
            foreach (array_diff($this->note->beyond, $reported) as $warning) {
                ($this->scrip->log)('warning', "Scrip: order {$this->note->orderId}: $warning");
            }
            return null;
        }
        if ($response->refused()) {
            $problem = 'Scrip rejected the request to ' . self::VERBS[$kind] . ": {$response->explain()}";
            ($this->scrip->log)('error', "Scrip: order {$this->note->orderId}: $problem");
            $this->note->refusals[Settle::nameOf($step['request'])] = $problem;
            $this->note->pending = null;
            return null;
        }
        // Drop a request that was certainly not applied, since the order may be cancelled before the retry. A 423 is definitive, so
        // no earlier attempt was applied either.
        if ($response->status === 423 || ($first && ($response->body['outcome'] ?? null) === 'not_done')) {
            $this->note->pending = null;
        }
        return $this->wait($response);
    }

    /** These steps rely on their idempotency key. The others are naturally idempotent. */
    private static function countsTwice(array $step): bool
    {
        return in_array($step['effect']['kind'], ['refund', 'return', 'goodwill'], true);
    }

    /** Returns the order's discount and refund totals in Scrip, or the failed response. */
    private function sums(array $step): string|Answer
    {
        $order = $this->scrip->transport->send(['method' => 'GET', 'path' => '/v1/orders/' . rawurlencode($this->note->orderId)], self::REQUEST_MILLIS_MAX);
        $fields = $step['effect']['kind'] === 'goodwill' ? ['refunded_amount'] : ['total_discount_amount', 'returned_amount'];
        $sums = array_map(static fn (string $field): int => $order->body[$field] ?? 0, $fields);

        return $order->succeeded() || $order->refused() ? implode('/', $sums) : $order;
    }

    private function wait(Answer $response): string
    {
        $problem = "Will be retried. {$response->explain()}";
        if ($this->row->attempts === 0) {
            ($this->scrip->log)('warning', "Scrip: order {$this->note->orderId}: $problem");
        }
        return $this->save($this->later($problem)) ?? (in_array($response->status, [403, 423], true) ? 'waiting' : 'away');
    }

    private function later(string $problem): array
    {
        $seconds = min(2 ** $this->row->attempts, self::BACK_OFF_SECONDS_MAX);
        return ['problem' => $problem, 'attempts' => $this->row->attempts + 1, 'notBefore' => ($this->scrip->now)() + 1000 * $seconds];
    }

    /** @return ?'taken' */
    private function save(array $fields = []): ?string
    {
        $row = $this->row->with($fields + ['notBefore' => ($this->scrip->now)() + self::LEASE_MILLIS, 'note' => $this->note->text()]);
        if (!$this->store->save($row)) {
            return 'taken';
        }
        $this->row = $row->with(['version' => $row->version + 1]);
        return null;
    }
}
