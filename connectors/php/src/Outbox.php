<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Throwable;

/**
 * All orders reach Scrip through the outbox. A shop event only marks an order; requests are derived from its state. Call reconcile
 * and drain every minute, from any number of processes. No method throws.
 */
final class Outbox
{
    /** Allows for database clock skew and late commits. */
    private const OVERLAP_MILLIS = 5 * 60_000;


    /** @param bool $keepCodesOfCancelled cancellation refunds gift cards but does not roll back codes */
    public function __construct(
        private readonly Scrip $scrip,
        private readonly Store $store,
        private readonly Shop $shop,
        private readonly bool $keepCodesOfCancelled = false,
    ) {
    }

    /**
     * Sends up to $limit orders that are due.
     *
     * @return array{settled: int, waiting: int, refused: int}
     */
    public function drain(int $limit = 200): array
    {
        $count = ['settled' => 0, 'waiting' => 0, 'refused' => 0, 'taken' => 0];
        try {
            $settle = new Settle(self::historyBefore($this->store, ($this->scrip->now)()), $this->keepCodesOfCancelled);
            foreach ($this->store->due(($this->scrip->now)(), $limit) as $row) {
                $outcome = (new Delivery($this->scrip, $this->store, $settle, $row))->run($this->shop);
                $count[$outcome === 'away' ? 'waiting' : $outcome]++;
                if ($outcome === 'away') {
                    break;
                }
            }
        } catch (Throwable $error) {
            ($this->scrip->log)('error', "Scrip: the outbox cannot access its table: {$error->getMessage()}.");
        }
        unset($count['taken']);
        return $count;
    }

    /** Marks and counts the orders changed since the last call, in case events were lost. */
    public function reconcile(): int
    {
        $marked = 0;
        try {
            $began = ($this->scrip->now)();
            $last = $this->store->readValue('reconciled');
            foreach ($this->shop->changedSince($last === null ? self::historyBefore($this->store, $began) : (int) $last - self::OVERLAP_MILLIS) as $ref) {
                $this->store->mark((string) $ref);
                $marked++;
            }
            // Advance last, so an interrupted scan is repeated in full.
            $this->store->writeValue('reconciled', (string) $began);
        } catch (Throwable $error) {
            ($this->scrip->log)('error', "Scrip: could not scan for changed orders: {$error->getMessage()}.");
        }
        return $marked;
    }

    /** Admin action: dismisses over-limit messages, and lets the next drain retry rejected requests. */
    public function retry(string $ref): void
    {
        try {
            $row = $this->store->get($ref);
            if ($row !== null) {
                $note = Note::read($row->note);
                [$note->refusals, $note->beyond] = [[], []];
                // This fails if another process is delivering the order.
                $this->store->save($row->with(['note' => $note->text(), 'notBefore' => 0, 'attempts' => 0]));
            }
            $this->store->mark($ref);
        } catch (Throwable $error) {
            ($this->scrip->log)('error', "Scrip: order $ref could not be queued: {$error->getMessage()}.");
        }
    }

    /** Orders before this time are historical. The first call sets it. */
    public static function historyBefore(Values $values, int $now): int
    {
        $before = $values->readValue('history-before');
        if ($before === null) {
            $before = (string) ($now - self::OVERLAP_MILLIS);
            $values->writeValue('history-before', $before);
        }
        return (int) $before;
    }
}
