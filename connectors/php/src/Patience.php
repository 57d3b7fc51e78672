<?php

declare(strict_types=1);

namespace Scrip\Connector;

use Closure;

/** How long one request of the shop waits for Scrip, and when it does not ask at all. */
final class Patience
{
    /** One failure is an accident. After three in a row each further question would only make a customer wait. */
    private const FAILURES_BEFORE_PAUSE = 3;

    private float $millisLeft;
    /** @var array<string, array{array<string, mixed>, Answer}> the newest question of each subject */
    private array $newest = [];

    public function __construct(
        private readonly Transport $transport,
        private readonly Values $values,
        int $timeoutMs,
        private readonly int $pauseMs,
        private readonly Closure $log,
        private readonly Closure $now,
    ) {
        $this->millisLeft = $timeoutMs;
    }

    /**
     * $subject is the reservation that the request is about. Only its newest answer is used again, since each question
     * replaces what the one before has reserved. Subjects that go on with ":end" end this reservation, and are asked again after it.
     */
    public function ask(array $request, string $subject): Answer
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
            return Answer::silence('Not asked: this request has waited long enough.', 'not_done');
        }
        // Processes that count at the same moment may lose a failure. The pause then begins one failure later.
        [$failures, $pausedUntil] = array_map('intval', explode(' ', $this->values->readValue('failures') ?? '')) + [0, 0];
        if (($this->now)() < $pausedUntil) {
            return Answer::silence('Not asked, after several failures.', 'not_done');
        }
        if ($failures >= self::FAILURES_BEFORE_PAUSE) {
            // After a pause one question finds out whether Scrip is back. The others do not wait beside it.
            $this->count($failures);
        }
        $began = hrtime(true);
        $answer = $this->transport->send($request, (int) $this->millisLeft);
        $this->millisLeft -= (hrtime(true) - $began) / 1e6;
        if (!$answer->succeeded() && !$answer->refused() && $answer->status !== 423) {
            $this->millisLeft = 0;
            $this->count($failures + 1);
            ($this->log)('warning', "Scrip: {$answer->explain()} Carts keep their last answer.");
        } elseif ($failures > 0) {
            $this->count(0);
        }
        return $answer;
    }

    private function count(int $failures): void
    {
        $this->values->writeValue('failures', $failures . ' ' . ($failures >= self::FAILURES_BEFORE_PAUSE ? ($this->now)() + $this->pauseMs : 0));
    }
}
