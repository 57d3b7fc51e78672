<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;

/**
 * The timeout budget of a shop request, and the circuit breaker.
 *
 * @internal
 */
final class CircuitBreaker
{
    private const FAILURES_BEFORE_PAUSE = 3;
    private const FIRST_PAUSE_MILLIS = 1000;

    private readonly Transport $transport;
    private float $millisLeft;
    /** @var array<string, array{array<string, mixed>, Answer}> the latest request per subject */
    private array $newest = [];

    /** @param string $name of the value that holds the breaker's state */
    public function __construct(
        Transport $transport,
        private readonly Values $values,
        private readonly string $name,
        int $timeoutMs,
        private readonly int $pauseMs,
        private readonly Closure $log,
        private readonly Closure $now,
        ?int $staleMaxAgeMs = null,
    ) {
        $this->transport = $staleMaxAgeMs === null ? $transport : new StaleTransport($transport, $staleMaxAgeMs);
        $this->millisLeft = $timeoutMs;
    }

    /**
     * $subject identifies the reservation. Only its latest response is cached, because each request replaces the reservation.
     * Subjects with the suffix ":end" release it, and are sent again after it is renewed.
     */
    public function request(array $request, string $subject): Answer
    {
        if (($this->newest[$subject][0] ?? null) !== $request) {
            $stays = static fn (int|string $older): bool => !str_starts_with((string) $older, "$subject:end");
            $this->newest = array_filter($this->newest, $stays, ARRAY_FILTER_USE_KEY);
            $this->newest[$subject] = [$request, $this->send($request)];
        }
        return $this->newest[$subject][1];
    }

    private function send(array $request): Answer
    {
        if ($this->millisLeft < 1) {
            return Answer::silence('Request skipped: the timeout is used up.', 'not_done');
        }
        // Concurrent requests read the same count, so they add one failure between them.
        [$failures, $pausedUntil] = array_map('intval', explode(' ', $this->values->readValue($this->name) ?? '')) + [0, 0];
        if (($this->now)() < $pausedUntil) {
            return Answer::silence('Request skipped after repeated failures.', 'not_done');
        }
        if ($failures >= self::FAILURES_BEFORE_PAUSE) {
            // After a pause, one request probes Scrip while the others keep failing fast.
            $this->count($failures);
        }
        $began = hrtime(true);
        $response = $this->transport->send($request, (int) $this->millisLeft);
        $this->millisLeft -= (hrtime(true) - $began) / 1e6;
        if (!$response->succeeded() && !$response->refused() && $response->status !== 423) {
            $this->millisLeft = 0;
            $this->count($failures + 1);
            ($this->log)('warning', "Scrip: {$response->explain()} Carts use their last quote.");
        } elseif ($failures > 0) {
            $this->count(0);
        }
        return $response;
    }

    private function count(int $failures): void
    {
        $pause = (int) min(self::FIRST_PAUSE_MILLIS * 2 ** ($failures - self::FAILURES_BEFORE_PAUSE), $this->pauseMs);
        $this->values->writeValue($this->name, $failures . ' ' . ($failures >= self::FAILURES_BEFORE_PAUSE ? ($this->now)() + $pause : 0));
    }
}
