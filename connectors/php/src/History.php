<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * The shop's existing data, in pages of a few hundred items ordered by ID. A page has "items" and, unless it is the last, the cursor
 * "next". A method that throws is retried later.
 */
interface History
{
    public function customers(?string $cursor): array;

    public function products(?string $cursor): array;

    /** Orders placed in this period (Unix milliseconds), with "placedAt" and without discounts. */
    public function orders(?string $cursor, int $from, int $before): array;
}
