<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * What the shop had before Scrip, in pages of some hundred, in the order of their ids. A page is an array with "items" and,
 * unless it is the last, "next": the cursor of the page after it. Each method may throw, and is then called again later.
 */
interface History
{
    public function customers(?string $cursor): array;

    public function products(?string $cursor): array;

    /** Those that were placed in this time, in milliseconds since 1970. With "placedAt", and without discounts. */
    public function orders(?string $cursor, int $from, int $before): array;
}
