<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The table of the outbox. Several processes may call it at once. Each method may throw. */
interface Store extends Values
{
    /** Inserts the row with "marks" 1, or adds 1, in one step. Call it whenever something happens to an order. */
    public function mark(string $ref): void;

    /** @return list<Row> those with marks > done and notBefore <= $now, by notBefore */
    public function due(int $now, int $limit): array;

    public function get(string $ref): ?Row;

    /** If the stored row has this version: writes all but "marks", with version + 1, and commits. Says whether it did. */
    public function save(Row $row): bool;
}
