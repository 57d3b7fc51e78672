<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Throwable;

/**
 * Orders go to Scrip from here, and from nowhere else. An event of the shop only marks an order; what is sent follows from
 * its state. Call reconcile and drain every minute, from any number of processes. No method throws.
 */
final class Outbox
{
    /** A clock of the database, and a transaction that commits late, may be this far behind the process. */
    private const OVERLAP_MILLIS = 5 * 60_000;

    /** @param bool $keepCodesOfCancelled a cancellation gives back what cards paid, and leaves codes used */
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

    /** Marks the orders that have changed since the last look, for events that were lost. Says how many. */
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
            // Only now: a look that broke off is repeated as a whole.
            $this->store->writeValue('reconciled', (string) $began);
        } catch (Throwable $error) {
            ($this->scrip->log)('error', "Scrip: could not scan for changed orders: {$error->getMessage()}.");
        }
        return $marked;
    }

    /** For a button of the staff: the next drain sends again what Scrip refused. What was sold beyond a limit counts as seen. */
    public function retry(string $ref): void
    {
        try {
            $row = $this->store->get($ref);
            if ($row !== null) {
                $note = Note::read($row->note);
                [$note->refusals, $note->beyond] = [[], []];
                // If this fails, a process is sending the order just now.
                $this->store->save($row->with(['note' => $note->text(), 'notBefore' => 0, 'attempts' => 0]));
            }
            $this->store->mark($ref);
        } catch (Throwable $error) {
            ($this->scrip->log)('error', "Scrip: order $ref could not be queued: {$error->getMessage()}.");
        }
    }

    /** Orders from before this time are history. The first call fixes it. */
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
