<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;
use RuntimeException;
use Throwable;

/**
 * One order is brought up to date in Scrip. The process may be killed between any two lines:
 *
 *  D1  A request is stored before it is sent, and is sent again as it is until it has an answer. Only then is the next one computed.
 *  D2  Each write of the row names the version before it. Of two processes one goes on.
 */
final class Delivery
{
    /** No order needs so many: thirty codes and cards are given back in some sixty. */
    private const STEPS_MAX = 200;
    /** Scrip remembers an idempotency key for 24 hours at least. */
    private const KEY_MILLIS_MAX = 23 * 3_600_000;
    private const REQUEST_MILLIS_MAX = 10_000;
    /** Longer than a request and the look before it. So long the row of a process that was killed rests. */
    private const LEASE_MILLIS = 30_000;
    private const BACK_OFF_SECONDS_MAX = 60;
    private const VERBS = [
        'redeem' => 'redeem', 'change' => 'change the order', 'refund' => 'refund a gift card', 'roll back' => 'roll back a redemption',
        'return' => 'record a return', 'write' => 'record the order', 'cancel' => 'cancel the order', 'release' => 'release a reservation',
    ];

    private Note $note;

    public function __construct(private readonly Scrip $scrip, private readonly Store $store, private readonly Settle $settle, private Row $row)
    {
    }

    /**
     * Throws only if the store does.
     *
     * @return 'settled'|'refused'|'waiting'|'away'|'taken' away: other orders need not try now. taken: another process has the row
     */
    public function run(Shop $shop): string
    {
        try {
            $this->note = Note::read($this->row->note);
            // The row is taken before the order is read. Otherwise a slow process could send an older state after a newer one.
            return $this->save() ?? $this->resume() ?? $this->deliver($shop->readOrder($this->row->ref));
        } catch (Throwable $error) {
            $problem = "The order could not be sent: {$error->getMessage()}.";
            ($this->scrip->log)('error', "Scrip: order {$this->row->ref}: $problem");
            // The note as it was stored last: D1 holds for it, wherever the error came from.
            return $this->store->save($this->row->with($this->later($problem))) ? 'waiting' : 'taken';
        }
    }

    private function deliver(?array $order): string
    {
        try {
            return $this->settled($order === null ? null : Input::order($order));
        } catch (RangeException $error) {
            // Waiting would not mend it. The next mark has the order read again.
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
            $outcome = $step === null ? $this->finish([...$problems, ...$this->note->beyond]) : $this->begin($step);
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

    private function begin(array $step): ?string
    {
        $sums = self::countsTwice($step) ? $this->sums() : null;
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
            // Scrip may have forgotten the key. The sums of the order tell whether the request came through.
            $sums = $this->sums();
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

    /** Null: the step has its answer, and the next one may follow. */
    private function send(array $step, bool $first): ?string
    {
        $kind = $step['effect']['kind'];
        $answer = $this->scrip->transport->send($step['request'], self::REQUEST_MILLIS_MAX);
        // A cancellation in Scrip, or its staff, may have given it back before.
        $givenBack = ($answer->body['key'] ?? null) === 'already_rolled_back' && in_array($kind, ['roll back', 'refund', 'return'], true);
        if ($answer->succeeded() || $givenBack) {
            $reported = $this->note->beyond;
            $this->note->done($step['effect'], $answer->body);
            foreach (array_diff($this->note->beyond, $reported) as $warning) {
                ($this->scrip->log)('warning', "Scrip: order {$this->note->orderId}: $warning");
            }
            return null;
        }
        if ($answer->refused()) {
            $problem = 'Scrip rejected the request to ' . self::VERBS[$kind] . ": {$answer->explain()}";
            ($this->scrip->log)('error', "Scrip: order {$this->note->orderId}: $problem");
            $this->note->refusals[Settle::nameOf($step['request'])] = $problem;
            $this->note->pending = null;
            return null;
        }
        // What is known not to be done need not be insisted on: the order may be cancelled by the next attempt.
        // A 423 is a decision, so no earlier attempt has come through either.
        if ($answer->status === 423 || ($first && ($answer->body['outcome'] ?? null) === 'not_done')) {
            $this->note->pending = null;
        }
        return $this->wait($answer);
    }

    /** Only their keys keep these from being done twice. The others say what is to be true. */
    private static function countsTwice(array $step): bool
    {
        return in_array($step['effect']['kind'], ['refund', 'return'], true);
    }

    /** What Scrip has taken off the order and what came back, or why that is not known. */
    private function sums(): string|Answer
    {
        $order = $this->scrip->transport->send(['method' => 'GET', 'path' => '/v1/orders/' . rawurlencode($this->note->orderId)], self::REQUEST_MILLIS_MAX);
        return $order->succeeded() || $order->refused() ? ($order->body['total_discount_amount'] ?? 0) . '/' . ($order->body['returned_amount'] ?? 0) : $order;
    }

    private function wait(Answer $answer): string
    {
        $problem = "Will be retried. {$answer->explain()}";
        if ($this->row->attempts === 0) {
            ($this->scrip->log)('warning', "Scrip: order {$this->note->orderId}: $problem");
        }
        return $this->save($this->later($problem)) ?? (in_array($answer->status, [403, 423], true) ? 'waiting' : 'away');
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
