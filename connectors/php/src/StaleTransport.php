<?php

declare(strict_types=1);

namespace Scrip\Connector;

/**
 * Repeats a stale request as a consistent one if the response is too old or the transport reports no age. Both share one timeout,
 * and the circuit breaker counts them as one request.
 *
 * @internal
 */
final class StaleTransport implements Transport
{
    public const QUERY = '?consistency=stale';

    public function __construct(private readonly Transport $transport, private readonly int $maxAgeMs)
    {
    }

    public function send(array $request, int $timeoutMs): Answer
    {
        $began = hrtime(true);
        $response = $this->transport->send($request, $timeoutMs);
        if (!str_ends_with($request['path'], self::QUERY) || !$response->succeeded()) {
            return $response;
        }

        if ($response->dataAgeMs !== null && $response->dataAgeMs <= $this->maxAgeMs) {
            return $response;
        }

        $millisLeft = (int) ($timeoutMs - (hrtime(true) - $began) / 1e6);
        if ($millisLeft < 1) {
            return Answer::silence('Request skipped: the timeout is used up.', 'not_done');
        }

        $request['path'] = substr($request['path'], 0, -strlen(self::QUERY));

        return $this->transport->send($request, $millisLeft);
    }
}
