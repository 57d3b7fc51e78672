<?php

declare(strict_types=1);

namespace Scrip\Connector;

use InvalidArgumentException;
use LogicException;
use PDO;
use PDOStatement;

/** The outbox's tables in PostgreSQL. Mark orders inside their transaction, and drain outside of any. */
final class PostgresStore implements Store
{
    /** The statements for the shop's migration. They are safe to repeat. */
    public const SCHEMA = [
        'CREATE TABLE IF NOT EXISTS scrip_outbox (
            ref text PRIMARY KEY,
            marks bigint NOT NULL DEFAULT 1,
            done bigint NOT NULL DEFAULT 0,
            version bigint NOT NULL DEFAULT 0,
            not_before bigint NOT NULL DEFAULT 0,
            attempts bigint NOT NULL DEFAULT 0,
            problem text,
            note text
        )',
        'CREATE INDEX IF NOT EXISTS scrip_outbox_due ON scrip_outbox (not_before) WHERE marks > done',
        'CREATE INDEX IF NOT EXISTS scrip_outbox_problem ON scrip_outbox (ref) WHERE problem IS NOT NULL',
        'CREATE TABLE IF NOT EXISTS scrip_value (name text PRIMARY KEY, value text NOT NULL)',
    ];

    public function __construct(private readonly PDO $database)
    {
        if ($database->getAttribute(PDO::ATTR_ERRMODE) !== PDO::ERRMODE_EXCEPTION) {
            throw new InvalidArgumentException('PostgresStore needs a connection with PDO::ERRMODE_EXCEPTION');
        }
    }

    /** Runs SCHEMA. Call it from one process at a time. */
    public function createTables(): void
    {
        foreach (self::SCHEMA as $statement) {
            $this->database->exec($statement);
        }
    }

    public function mark(string $ref): void
    {
        $this->run('INSERT INTO scrip_outbox (ref) VALUES (?) ON CONFLICT (ref) DO UPDATE SET marks = scrip_outbox.marks + 1', [$ref]);
    }

    public function due(int $now, int $limit): array
    {
        // A rollback would erase the record of requests that Scrip has applied.
        if ($this->database->inTransaction()) {
            throw new LogicException('drain must not run inside a transaction');
        }

        return $this->select('marks > done AND not_before <= ? ORDER BY not_before LIMIT ?', [$now, $limit]);
    }

    public function get(string $ref): ?Row
    {
        return $this->select('ref = ?', [$ref])[0] ?? null;
    }

    public function save(Row $row): bool
    {
        // A problem can quote invalid input, and a row that cannot be saved would stop every drain.
        $problem = $row->problem === null ? null : mb_scrub($row->problem, 'UTF-8');

        $update = $this->run(
            'UPDATE scrip_outbox SET version = version + 1, done = ?, not_before = ?, attempts = ?, problem = ?, note = ?
            WHERE ref = ? AND version = ?',
            [$row->done, $row->notBefore, $row->attempts, $problem, $row->note, $row->ref, $row->version],
        );

        return $update->rowCount() === 1;
    }

    /** @return list<Row> those with a problem, for an admin page */
    public function problems(int $limit): array
    {
        return $this->select('problem IS NOT NULL ORDER BY ref LIMIT ?', [$limit]);
    }

    public function readValue(string $name): ?string
    {
        $value = $this->run('SELECT value FROM scrip_value WHERE name = ?', [$name])->fetchColumn();

        return $value === false ? null : $value;
    }

    public function writeValue(string $name, string $value): void
    {
        $this->run('INSERT INTO scrip_value (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value', [$name, $value]);
    }

    /** @return list<Row> */
    private function select(string $condition, array $values): array
    {
        $records = $this->run("SELECT * FROM scrip_outbox WHERE $condition", $values)->fetchAll(PDO::FETCH_ASSOC);

        return array_map(static fn (array $record): Row => new Row(
            ref: $record['ref'],
            marks: (int) $record['marks'],
            done: (int) $record['done'],
            version: (int) $record['version'],
            notBefore: (int) $record['not_before'],
            attempts: (int) $record['attempts'],
            problem: $record['problem'],
            note: $record['note'],
        ), $records);
    }

    private function run(string $sql, array $values): PDOStatement
    {
        $statement = $this->database->prepare($sql);
        $statement->execute($values);

        return $statement;
    }
}
