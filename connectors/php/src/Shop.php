<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The outbox's view of the shop. A method that throws is retried later. */
interface Shop
{
    /** Returns the committed order, or null. If a missing order was never placed, its cards are refunded. */
    public function readOrder(string $ref): ?array;

    /**
     * @param int $since Unix milliseconds
     * @return iterable<string> the orders that have changed since then: placed and cancelled ones, and open ones with cards
     */
    public function changedSince(int $since): iterable;
}
