<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Scrip\Connector\Answer;
use Scrip\Connector\MemoryStore;
use Scrip\Connector\Scrip;
use Scrip\Connector\Transport;

$lace = ['productId' => 'lace', 'price' => '95'];

$matchesCart = static function (Server $server) use ($lace): void {
    $discount = ['type' => 'PERCENT', 'percent_off' => 30, 'effect' => 'APPLY_TO_ITEMS', 'applicable_to' => [['source_id' => 'lace']]];
    $promotion = ['tiers' => [['name' => 'Laces', 'action' => ['discount' => $discount]]]];
    $server->api('/v1/campaigns', ['name' => 'Laces', 'campaign_type' => 'PROMOTION', 'automatic' => true, 'sale' => true, 'promotion' => $promotion]);

    $scrip = new Scrip($server->shop, new MemoryStore(), Server::PATIENT_MILLIS, staleMaxAgeMs: 1000);

    // The lace is in the second request.
    $caps = array_fill(0, 200, ['productId' => 'cap', 'price' => 2000]);
    $prices = $scrip->prices(['currency' => 'usd', 'items' => [...$caps, $lace]]);
    Check::same($prices['source'], 'scrip');
    Check::same(array_slice($prices['items'], 199), [['price' => 2000, 'salePrice' => 2000], ['price' => 95, 'salePrice' => 66]]);

    $lines = [['id' => '1', 'productId' => 'lace', 'quantity' => 10, 'amount' => 950]];
    $quote = $scrip->quote(['id' => 'cart', 'currency' => 'USD', 'lines' => $lines]);
    Check::same(array_column($quote['discounts'], 'amount'), [290]);
};

$respondingWith = static fn (Answer $response): Transport => new class ($response) implements Transport {
    public function __construct(private readonly Answer $response)
    {
    }

    public function send(array $request, int $timeoutMs): Answer
    {
        return $request['path'] === '/v1/prices' ? $this->response : Answer::silence("No response within $timeoutMs ms.");
    }
};

return [
    'the page and the cart have the same price' => Server::around($matchesCart),

    'a failure gives list prices' => static function () use ($lace, $respondingWith): void {
        $priced = static fn (mixed $price): Answer => new Answer(200, ['data' => [['sale_price' => $price]]]);
        $failures = [Answer::silence('Unavailable.'), new Answer(404, ['key' => 'not_found']), ...array_map($priced, [null, -1, 0.5, 96])];

        foreach ($failures as $failure) {
            $scrip = new Scrip($respondingWith($failure), new MemoryStore(), log: static fn (): bool => true);
            $prices = $scrip->prices(['currency' => 'USD', 'items' => [$lace]]);

            Check::same($prices, ['source' => 'list', 'items' => [['price' => 95, 'salePrice' => 95]]]);
        }
    },

    'the log names the field of a malformed listing' => static function () use ($respondingWith): void {
        $logged = '';
        $log = static function (string $level, string $text) use (&$logged): void {
            $logged = "$level: $text";
        };

        $scrip = new Scrip($respondingWith(new Answer(200, [])), new MemoryStore(), log: $log);

        Check::same($scrip->prices(['currency' => 'USD', 'items' => [['productId' => 'lace']]])['source'], 'list');
        Check::same(str_contains($logged, 'listing.items[0].price'), true, $logged);
    },
];
