<?php

// Without this staff learn of a wrong key from their customers, and an old customer passes for a new one.

declare(strict_types=1);

namespace Scrip\Connector\Test;

use RuntimeException;
use Scrip\Connector\Answer;
use Scrip\Connector\Bringing;
use Scrip\Connector\Connection;
use Scrip\Connector\Curl;
use Scrip\Connector\History;

$check = static function (Server $server): void {
    $found = static function (Curl $with, array $currencies = ['usd'], int $timeoutMs = Server::PATIENT_MILLIS): array {
        $connection = Connection::check($with, $currencies, $timeoutMs);
        return [$connection['ok'], ...array_column($connection['findings'], 'key')];
    };
    $url = $server->environment['SCRIP_SERVER'];

    Check::same($found($server->shop), [true]);
    Check::same($found($server->shop, ['USD', 'EUR'], -1), [true, 'currency', 'slow']);
    Check::same($found(new Curl($url, 'no', 'key')), [false, 'unauthorized']);
    $reader = $server->api('/v1/keys', ['name' => 'reader', 'role' => 'VIEWER']);
    Check::same($found(new Curl($url, $reader['app_id'], $reader['app_token'])), [false, 'forbidden']);
    $server->kill();
    Check::same($found($server->shop), [false, 'away']);
};

$checkOptions = static function (Server $server): void {
    $keys = static fn (array $options): array => array_column(Connection::check($server->shop, [], Server::PATIENT_MILLIS, $options)['findings'], 'key');
    $options = ['automaticPromotions' => false];

    Check::same($keys($options), []);

    $tiers = [['name' => 'Ten', 'action' => ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]]];
    $server->api('/v1/campaigns', ['name' => 'Ten', 'campaign_type' => 'PROMOTION', 'automatic' => true, 'promotion' => ['tiers' => $tiers]]);

    Check::same($keys($options), ['automatic_promotions']);
    Check::same($keys([]), []);
};

$bringAlong = static function (Server $server): void {
    $history = new class implements History {
        public bool $broken = true;

        public function customers(?string $cursor): array
        {
            return $cursor === null ? ['items' => [['id' => 'mia', 'email' => 'mia@example.com'], ['name' => 'Nobody']], 'next' => 2] : ['items' => [['id' => 7]]];
        }

        public function products(?string $cursor): array
        {
            return ['items' => [['id' => 'kettle', 'name' => 'Kettle', 'skus' => [['id' => 'kettle-red', 'price' => '4000']]], ['id' => 'nameless']]];
        }

        public function orders(?string $cursor, int $from, int $before): array
        {
            $order = [
                'status' => 'paid', 'currency' => 'USD', 'customer' => ['id' => 'mia'], 'placedAt' => gmdate('c', intdiv($from + $before, 2000)), 'total' => 4000,
                'lines' => [['id' => 1, 'productId' => 'kettle', 'quantity' => 1, 'amount' => 4000]],
            ];
            $orders = [['id' => 'old-1'] + $order, ['id' => 'old-2', 'status' => 'cancelled'] + $order, ['id' => 'old-3', 'total' => 39.99] + $order];
            return $this->broken ? throw new RuntimeException('the database is away') : ['items' => $orders];
        }
    };
    $player = new Player(time() * 1000, static fn (array $request): Answer => $server->shop->send($request, Server::PATIENT_MILLIS));
    $run = static fn (mixed ...$how): array => (new Bringing($player->scrip(), $player->values, $history))->run(...$how);
    Check::same([$run(0)['customers']['sent'], $run(0)['done']], [1, false]);
    Check::same($run(Server::PATIENT_MILLIS)['problem'], 'the database is away');
    $history->broken = false;
    $want = [
        'done' => true, 'problem' => "Order 'old-3': order.total must be a whole number, but is 39.99",
        'customers' => ['sent' => 2, 'failed' => 0], 'products' => ['sent' => 2, 'failed' => 1], 'orders' => ['sent' => 2, 'failed' => 1],
    ];
    Check::same([$run(Server::PATIENT_MILLIS), $run(Server::PATIENT_MILLIS, again: true)], [$want, $want]);
    $orders = $server->api('/v1/customers/mia')['summary']['orders'];
    Check::same([$orders['total_count'], $orders['total_amount'], $server->api('/v1/orders/old-1')['past'], $server->api('/v1/skus/kettle-red')['price']], [1, 4000, true, 4000]);
};

return [
    'the check compares the options with the project' => Server::around($checkOptions),
    'the check of the connection says what is wrong' => Server::around($check),
    'customers, products and old orders come along once, wherever the work stops' => Server::around($bringAlong),
];
