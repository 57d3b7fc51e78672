<?php

declare(strict_types=1);

namespace Scrip\Connector;

/** The reference implementation, for tests. */
final class MemoryStore implements Store
{
    /** @var array<string, Row> */
    private array $rows = [];
    /** @var array<string, string> */
    private array $values = [];

    public function mark(string $ref): void
    {
        $row = $this->rows[$ref] ?? new Row($ref);
        $this->rows[$ref] = $row->with(['marks' => $row->marks + 1]);
    }

    public function due(int $now, int $limit): array
    {
        $rows = array_filter($this->rows, static fn (Row $row): bool => $row->marks > $row->done && $row->notBefore <= $now);
        usort($rows, static fn (Row $one, Row $other): int => $one->notBefore <=> $other->notBefore);
        return array_slice($rows, 0, $limit);
    }

    public function get(string $ref): ?Row
    {
        return $this->rows[$ref] ?? null;
    }

    public function save(Row $row): bool
    {
        $stored = $this->get($row->ref);
        if ($stored?->version !== $row->version) {
            return false;
        }
        $this->rows[$row->ref] = $row->with(['marks' => $stored->marks, 'version' => $row->version + 1]);
        return true;
    }

    public function readValue(string $name): ?string
    {
        return $this->values[$name] ?? null;
    }

    public function writeValue(string $name, string $value): void
    {
        $this->values[$name] = $value;
    }
}
