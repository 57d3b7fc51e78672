<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The outbox table. Must be safe for concurrent processes. Methods may throw. */
interface Store extends Values
{
    /** Atomically increments "marks", inserting the row if necessary. Call it on every order change. */
    public function mark(string $ref): void;

    /** @return list<Row> those with marks > done and notBefore <= $now, by notBefore */
    public function due(int $now, int $limit): array;

    public function get(string $ref): ?Row;

    /** If the stored version matches, increments it, commits all fields but "marks", and returns true. */
    public function save(Row $row): bool;
}
