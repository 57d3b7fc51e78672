<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** What the outbox reads of the shop. Each method may throw, and is then called again later. */
interface Shop
{
    /** The order as it is committed now. Null if there is none: if it was never placed, its cards get their money back. */
    public function readOrder(string $ref): ?array;

    /**
     * @param int $since milliseconds since 1970
     * @return iterable<string> the orders that have changed since then: placed and cancelled ones, and open ones with cards
     */
    public function changedSince(int $since): iterable;
}
