<?php

declare(strict_types=1);

namespace Scrip\Connector;

use RangeException;
use RuntimeException;
use Throwable;

/** Imports the shop's existing data. Pages are idempotent, so the import can stop at any point. */
final class Bringing
{
    /** Customers are imported before the orders that refer to them. */
    private const PARTS = ['customers', 'products', 'orders'];
    private const HISTORY_MILLIS = 2 * 366 * 24 * 3_600_000;
    private const REQUEST_MILLIS_MAX = 10_000;
    private const JOB_POLL_MICROS = 100_000;
    private const NOTHING = ['sent' => 0, 'failed' => 0];
    /** "job" is the previous page's job, which the next page waits for. "last" is set once the last page is sent. */
    private const BEGINNING = [
        'part' => 0, 'cursor' => null, 'job' => null, 'last' => false, 'refusal' => null,
        'customers' => self::NOTHING, 'products' => self::NOTHING, 'orders' => self::NOTHING,
    ];

    private array $state = self::BEGINNING;

    public function __construct(private readonly Scrip $scrip, private readonly Values $values, private readonly History $history)
    {
    }

    /**
     * Imports for about $forMs. The next call resumes, or restarts if $again is set. Never throws.
     *
     * @return array{done: bool, problem: ?string, customers: array{sent: int, failed: int}, products: array, orders: array}
     */
    public function run(int $forMs = 20_000, bool $again = false): array
    {
        $until = hrtime(true) + $forMs * 1_000_000;
        $stopped = null;
        try {
            $stored = $again ? null : $this->values->readValue('bring-along');
            $this->state = $stored === null ? self::BEGINNING : json_decode($stored, true, flags: JSON_THROW_ON_ERROR);
            while (isset(self::PARTS[$this->state['part']])) {
                $this->advance(self::PARTS[$this->state['part']]);
                $this->values->writeValue('bring-along', Wire::json($this->state));
                if (hrtime(true) >= $until) {
                    break;
                }
            }
        } catch (Throwable $error) {
            $stopped = $error->getMessage();
            ($this->scrip->log)('error', "Scrip: the history import stopped: $stopped");
        }
        return ['done' => !isset(self::PARTS[$this->state['part']]), 'problem' => $stopped ?? $this->state['refusal']]
            + array_intersect_key($this->state, array_flip(self::PARTS));
    }

    private function advance(string $part): void
    {
        if ($this->state['job'] !== null) {
            $this->awaitJob($part);
        } elseif ($this->state['last']) {
            $this->state = ['part' => $this->state['part'] + 1, 'cursor' => null, 'last' => false] + $this->state;
        } else {
            $this->sendPage($part);
        }
    }

    private function awaitJob(string $part): void
    {
        $id = $this->state['job'];
        $response = $this->send(['method' => 'GET', 'path' => "/v1/async-actions/$id"]);
        // Finished jobs expire.
        $job = $response->refused() && $response->status === 404 ? ['status' => 'DONE'] : self::bodyOf($response);
        if (!in_array($job['status'], ['DONE', 'FAILED'], true)) {
            usleep(self::JOB_POLL_MICROS);
            return;
        }
        $failed = $job['result']['failed_count'] ?? 0;
        if ($failed > 0 || $job['status'] === 'FAILED') {
            $this->state['refusal'] = "Job $id skipped some $part. See the job in the Scrip console.";
        }
        $this->state[$part]['failed'] += $failed;
        $this->state['job'] = null;
    }

    private function sendPage(string $part): void
    {
        $before = Outbox::historyBefore($this->values, ($this->scrip->now)());
        $cursor = $this->state['cursor'];
        $page = $part === 'orders' ? $this->history->orders($cursor, $before - self::HISTORY_MILLIS, $before) : $this->history->$part($cursor);
        $next = Wire::text($page['next'] ?? null);
        if ($next !== null && $next === $cursor) {
            throw new RuntimeException("the shop returned the same cursor twice for $part");
        }
        $items = $page['items'] ?? throw new RuntimeException("a page of the shop's $part has no items");
        [$bodies, $refusals] = [[], []];
        foreach ($items as $item) {
            try {
                $bodies[] = match ($part) {
                    'customers' => Wire::customer(['customer' => Input::part($item, 'customer')]),
                    'products' => $this->sendProduct(Input::part($item, 'product')),
                    'orders' => Settle::pastOrder(Input::order($item)),
                };
            } catch (RangeException $error) {
                $refusals[] = ucfirst(substr($part, 0, -1)) . ' ' . Wire::shown($item['id'] ?? null) . ": {$error->getMessage()}";
            }
        }
        $bodies = array_values(array_filter($bodies));
        $job = $part === 'products' || $bodies === [] ? null : $this->startJob($part === 'orders' ? '/v1/orders/import' : '/v1/customers/bulk/async', $bodies);
        $count = ['sent' => $this->state[$part]['sent'] + count($bodies) + count($refusals), 'failed' => $this->state[$part]['failed'] + count($refusals)];
        $this->state = ['cursor' => $next, 'last' => $next === null, 'job' => $job, 'refusal' => end($refusals) ?: $this->state['refusal'], $part => $count] + $this->state;
    }

    /** Sent individually, because SKUs have no JSON bulk endpoint. */
    private function sendProduct(array $product): array
    {
        $requests = [Wire::post('/v1/products', ['source_id' => $product['id'], 'name' => $product['name'], 'metadata' => Wire::metadata($product)])];
        foreach ($product['skus'] ?? [] as $sku) {
            $body = ['source_id' => $sku['id'], 'sku' => $sku['name'] ?? null, 'price' => $sku['price'] ?? null];
            $requests[] = Wire::post('/v1/products/' . rawurlencode($product['id']) . '/skus', $body);
        }
        foreach ($requests as $request) {
            $response = $this->send($request);
            if (!$response->succeeded()) {
                throw $response->refused() ? new RangeException($response->explain()) : new RuntimeException($response->explain());
            }
        }
        return $product;
    }

    private function startJob(string $path, array $bodies): string
    {
        return self::bodyOf($this->send(Wire::post($path, $bodies)))['async_action_id'] ?? throw new RuntimeException("the response from $path has no job ID");
    }

    private function send(array $request): Answer
    {
        return $this->scrip->transport->send($request, self::REQUEST_MILLIS_MAX);
    }

    private static function bodyOf(Answer $response): array
    {
        return $response->succeeded() ? $response->body : throw new RuntimeException($response->explain());
    }
}
