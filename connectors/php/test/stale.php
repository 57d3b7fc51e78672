<?php

// Pricing from a node's local data.

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;
use Scrip\Connector\Curl;
use Scrip\Connector\MemoryStore;
use Scrip\Connector\Scrip;
use Scrip\Connector\StaleTransport;
use Scrip\Connector\Transport;

$consistent = '/v1/validations';
$stale = "$consistent?consistency=stale";
$cart = ['id' => 'cart', 'currency' => 'USD', 'automaticPromotions' => true, 'lines' => [['id' => '1', 'productId' => 'pot', 'quantity' => 1, 'amount' => 2000]]];

$nodeOf = static fn (?int $age, bool $hasQuorum = true): Transport => new class ($age, $hasQuorum) implements Transport {
    /** @var list<string> */
    public array $paths = [];

    public function __construct(private readonly ?int $age, private readonly bool $hasQuorum)
    {
    }

    public function send(array $request, int $timeoutMs): Answer
    {
        $this->paths[] = $request['path'];
        $body = ['order' => $request['body']['order'] ?? []];

        if (str_contains($request['path'], 'consistency=stale')) {
            return new Answer(200, $body, $this->age);
        }

        return $this->hasQuorum ? new Answer(200, $body, 0) : Answer::silence("No response within $timeoutMs ms.");
    }
};

$clientOf = static fn (Transport $node, ?int $maxAge, MemoryStore $values = new MemoryStore()): Scrip
    => new Scrip($node, $values, Server::PATIENT_MILLIS, log: static fn (): bool => true, now: static fn (): int => 0, staleMaxAgeMs: $maxAge);

return [
    'stale validations have a maximum age' => static function () use ($cart, $nodeOf, $clientOf, $stale, $consistent): void {
        $cases = [
            'off by default' => [null, 1, [$consistent], null],
            'at the limit' => [2000, 2000, [$stale], 2000],
            'over the limit' => [2000, 2001, [$stale, $consistent], null],
            'the transport reports no age' => [2000, null, [$stale, $consistent], null],
            'current data' => [0, 0, [$stale], null],
        ];

        foreach ($cases as $name => [$maxAge, $age, $wantPaths, $wantAge]) {
            $node = $nodeOf($age);
            $scrip = $clientOf($node, $maxAge);

            $scrip->quote($cart);
            $quote = $scrip->quote($cart);

            Check::same([$quote['source'], $quote['dataAgeMs'] ?? null, $node->paths], ['scrip', $wantAge, $wantPaths], $name);
        }
    },

    'reservations and order edits are never stale' => static function () use ($cart, $nodeOf, $clientOf, $consistent): void {
        $node = $nodeOf(1);
        $scrip = $clientOf($node, 2000);

        $last = $scrip->quote(['paying' => true] + $cart);
        $scrip->quote($cart, $last);
        $scrip->quote(['codes' => ['HELLO']] + $cart);
        $scrip->quote(['codes' => ['HELLO'], 'placed' => true] + $cart);
        $scrip->holdCard($cart, ['code' => 'CARD', 'due' => 100]);

        Check::same($node->paths, array_fill(0, 5, $consistent));
    },

    'old data without a quorum opens the circuit breaker' => static function () use ($cart, $nodeOf, $clientOf, $stale, $consistent): void {
        $node = $nodeOf(2001, hasQuorum: false);
        $values = new MemoryStore();

        for ($attempt = 0; $attempt < 4; $attempt++) {
            Check::same($clientOf($node, 2000, $values)->quote($cart)['source'], 'last');
        }

        Check::same($node->paths, [$stale, $consistent, $stale, $consistent, $stale, $consistent]);
    },

    'a stale validation is not repeated after the timeout' => static function () use ($nodeOf, $stale): void {
        $node = $nodeOf(2001);
        $response = (new StaleTransport($node, 2000))->send(['method' => 'POST', 'path' => $stale], 0);

        Check::same([$response->status, $node->paths], [0, [$stale]]);
    },

    'Curl reports the age' => static function (): void {
        // A single Scrip server always reports 0, so this one copies the age from the path.
        $script = <<<'PHP'
            $listener = stream_socket_server('tcp://127.0.0.1:0');
            echo stream_socket_get_name($listener, false), "\n";

            $connection = stream_socket_accept($listener);
            while ($request = stream_get_line($connection, 8192, "\r\n\r\n")) {
                $header = preg_match('~^GET /(\d+)~', $request, $age) ? "x-data-age: $age[1]\r\n" : '';
                fwrite($connection, "HTTP/1.1 200 OK\r\n{$header}Content-Length: 2\r\n\r\n{}");
            }
            PHP;
        $process = proc_open([PHP_BINARY, '-r', $script], [1 => ['pipe', 'w']], $pipes);

        try {
            $curl = new Curl('http://' . trim(fgets($pipes[1])), 'app', 'token');

            foreach (['/1500' => 1500, '/' => 0] as $path => $want) {
                Check::same($curl->send(['method' => 'GET', 'path' => $path], Server::PATIENT_MILLIS)->dataAgeMs, $want);
            }
        } finally {
            proc_terminate($process);
            proc_close($process);
        }
    },
];
