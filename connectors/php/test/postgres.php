<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use InvalidArgumentException;
use PDO;
use PDOException;
use RuntimeException;
use Scrip\Connector\Outbox;
use Scrip\Connector\PostgresStore;

$connect = static function (string $port, mixed $process, mixed $log): PDO {
    $deadline = time() + Server::PATIENT_MILLIS / 1000;

    while (proc_get_status($process)['running']) {
        try {
            return new PDO("pgsql:host=127.0.0.1;port=$port;dbname=postgres;user=shop");
        } catch (PDOException $error) {
            if (time() > $deadline) {
                throw $error;
            }

            usleep(20_000);
        }
    }

    throw new RuntimeException('PostgreSQL did not start: ' . stream_get_contents($log));
};

$checkRows = static function (PostgresStore $store): void {
    $now = 1_800_000_000_000;

    $store->mark('due');
    $row = $store->get('due')->with(['done' => 1, 'notBefore' => $now, 'attempts' => 2, 'note' => '"…"']);
    $store->mark('due');

    Check::same([$store->save($row), $store->save($row)], [true, false], 'only the first save of a version wins');
    Check::same((array) $store->get('due'), (array) $row->with(['marks' => 2, 'version' => 1]), 'no mark is lost');

    $others = ['later' => ['notBefore' => $now + 1], 'overdue' => ['notBefore' => $now - 1], 'rejected' => ['done' => 1, 'problem' => "\xff"]];
    foreach ($others as $ref => $fields) {
        $store->mark($ref);
        $store->save($store->get($ref)->with($fields));
    }

    Check::same(array_column($store->due($now, 10), 'ref'), ['overdue', 'due']);
    Check::same(array_column($store->due($now, 1), 'ref'), ['overdue']);
    Check::same(array_column($store->problems(10), 'ref'), ['rejected']);
};

$checkValues = static function (PostgresStore $store): void {
    Check::same($store->readValue('cursor'), null);

    $store->writeValue('cursor', '1');
    $store->writeValue('cursor', '0');

    Check::same($store->readValue('cursor'), '0');
};

$checkOutbox = static function (PostgresStore $store, PDO $database, Server $server): void {
    $server->api('/v1/vouchers/CARD', ['gift' => ['amount' => 5000]]);

    $shop = new Player(time() * 1000, static fn (array $request) => $server->shop->send($request, Server::PATIENT_MILLIS));
    $lines = [['id' => '1', 'productId' => 'pot', 'quantity' => 1, 'amount' => 6000]];
    $shop->order = ['id' => '17', 'status' => 'paid', 'currency' => 'USD', 'lines' => $lines, 'total' => 6000];
    $outbox = new Outbox($shop->scrip(), $store, $shop);

    $database->beginTransaction();
    $store->mark('17');
    $outbox->drain();
    $database->rollBack();
    Check::same([$shop->sent, count($shop->logged), $store->get('17')], [[], 1, null], 'an uncommitted order is not sent');

    foreach ([0, 500] as $refunded) {
        $shop->order['cards'] = [['code' => 'CARD', 'amount' => 2000, 'refunded' => $refunded]];
        $store->mark('17');

        Check::same($outbox->drain()['settled'], 1);
        Check::same($server->api('/v1/vouchers/CARD')['gift']['balance'], 3000 + $refunded);
    }
};

$checkErrorMode = static function (PDO $database): void {
    $database->setAttribute(PDO::ATTR_ERRMODE, PDO::ERRMODE_SILENT);

    try {
        new PostgresStore($database);
    } catch (InvalidArgumentException) {
        return;
    }

    throw new RuntimeException('a connection that hides errors was accepted');
};

$postgres = static function (Server $server) use ($connect, $checkRows, $checkValues, $checkOutbox, $checkErrorMode): void {
    $folder = sys_get_temp_dir() . '/scrip-postgres-' . bin2hex(random_bytes(6));
    $port = explode(':', Server::freeAddress())[1];
    $process = proc_open([__DIR__ . '/../../testing/postgres.sh', $folder, $port], [2 => ['pipe', 'w']], $pipes);

    try {
        $database = $connect($port, $process, $pipes[2]);
        $store = new PostgresStore($database);

        foreach ([$checkRows, $checkValues, $checkOutbox] as $check) {
            $store->createTables();
            $database->exec('TRUNCATE scrip_outbox, scrip_value');
            $check($store, $database, $server);
        }

        $checkErrorMode($database);
    } finally {
        proc_terminate($process, SIGKILL);
        proc_close($process);
        exec('rm -rf ' . escapeshellarg($folder));
    }
};

return ['PostgresStore keeps rows and values, and serves an outbox' => Server::around($postgres)];
