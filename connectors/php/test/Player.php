<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Closure;
use Scrip\Connector\Answer;
use Scrip\Connector\MemoryStore;
use Scrip\Connector\Outbox;
use Scrip\Connector\Scrip;
use Scrip\Connector\Shop;
use Scrip\Connector\Transport;

/** A shop that stores quotes and rows. Each step is a new request, and sees the row of its own order only. */
final class Player implements Shop, Transport
{
    /** @var list<array<string, mixed>> the requests of the last step */
    public array $sent = [];
    /** @var list<string> */
    public array $logged = [];
    public MemoryStore $values;
    public int $timeoutMs = Server::PATIENT_MILLIS;
    public ?array $order = null;
    public bool $keepCodesOfCancelled = false;
    private array $stores = [];
    private array $quotes = [];
    private array $step = [];

    /** @param Closure(array, array, int, int): Answer $answer gets the request, the step, the request's place in it and its timeout */
    public function __construct(public int $clock, private readonly Closure $answer)
    {
        $this->values = new MemoryStore();
    }

    public function play(array $step): mixed
    {
        // Two minutes: longer than any wait after a failure.
        $this->clock += 120_000 + ($step['later'] ?? 0) * 3_600_000;
        [$this->step, $this->sent] = [$step, []];
        $language = $step['language'] ?? 'en';
        if (isset($step['quote'])) {
            $id = $step['quote']['id'];
            $quote = $this->scrip()->quote($step['quote'], json_decode($this->quotes[$id] ?? 'null', true), $language);
            $this->quotes[$id] = json_encode($quote);
            return array_diff_key($quote, ['basis' => 0]);
        }
        if (isset($step['hold'])) {
            return $this->scrip()->holdCard($step['hold']['cart'], $step['hold']['card'], $language);
        }
        if (isset($step['release'])) {
            $this->scrip()->release($step['release']['id']);
            return null;
        }
        $this->order = $step['settle'];
        $store = $this->stores[$this->order['id']] ??= new MemoryStore();
        $store->mark($this->order['id']);
        (new Outbox($this->scrip(), $store, $this, keepCodesOfCancelled: $this->keepCodesOfCancelled))->drain();
        return array_diff_key($store->get($this->order['id'])->describe(), ['problem' => 0]);
    }

    public function scrip(): Scrip
    {
        return new Scrip($this, $this->values, $this->timeoutMs, log: fn (string ...$entry): string => $this->logged[] = $entry[1], now: fn (): int => $this->clock);
    }

    public function send(array $request, int $timeoutMs): Answer
    {
        $this->sent[] = $request;
        return ($this->answer)($request, $this->step, count($this->sent) - 1, $timeoutMs);
    }

    public function readOrder(string $ref): ?array
    {
        return $this->order;
    }

    public function changedSince(int $since): iterable
    {
        return [$this->order['id']];
    }
}
