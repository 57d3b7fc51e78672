<?php

declare(strict_types=1);

namespace Scrip\Connector;

use CurlHandle;

/** A transport with one keep-alive connection. */
final class Curl implements Transport
{
    private ?CurlHandle $handle = null;

    public function __construct(private readonly string $url, private readonly string $appId, private readonly string $token)
    {
    }

    /** Reads the variables that `scrip keys shop` prints. If one is missing, Scrip counts as unavailable. */
    public static function fromEnv(): self
    {
        $read = static fn (string $name): string => trim((string) getenv($name));
        return new self($read('SCRIP_SERVER'), $read('SCRIP_APP_ID'), $read('SCRIP_APP_TOKEN'));
    }

    public function send(array $request, int $timeoutMs): Answer
    {
        $body = isset($request['body']) ? json_encode($request['body'], JSON_INVALID_UTF8_SUBSTITUTE) : '';
        if ($body === false) {
            return Answer::silence('The request cannot be encoded as JSON: ' . json_last_error_msg() . '.', 'not_done');
        }
        if (!preg_match('~^https?://[!-\~]+$~iD', $this->url) || !preg_match('/^[!-~]+ [!-~]+$/D', "$this->appId $this->token")) {
            return Answer::silence('SCRIP_SERVER, SCRIP_APP_ID or SCRIP_APP_TOKEN is missing or invalid.', 'not_done');
        }
        $header = '';
        $this->handle ??= curl_init();
        curl_reset($this->handle);
        curl_setopt_array($this->handle, ($body === '' ? [] : [CURLOPT_POSTFIELDS => $body]) + [
            CURLOPT_URL => rtrim($this->url, '/') . $request['path'],
            CURLOPT_CUSTOMREQUEST => $request['method'],
            CURLOPT_HTTPHEADER => $this->headers($request),
            CURLOPT_RETURNTRANSFER => true,
            CURLOPT_HEADERFUNCTION => static function (CurlHandle|string ...$arguments) use (&$header): int {
                [, $line] = $arguments;
                $header .= $line;

                return strlen($line);
            },
            CURLOPT_TIMEOUT_MS => max(1, $timeoutMs),
            // With signals, some curl builds fail immediately on sub-second timeouts.
            CURLOPT_NOSIGNAL => true,
        ]);
        $text = curl_exec($this->handle);
        if (!is_string($text)) {
            $neverSent = in_array(curl_errno($this->handle), [CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_CONNECT], true)
                && curl_getinfo($this->handle, CURLINFO_REQUEST_SIZE) === 0;
            return Answer::silence('No response: ' . curl_error($this->handle) . '.', $neverSent ? 'not_done' : 'unknown');
        }

        return self::parse(curl_getinfo($this->handle, CURLINFO_RESPONSE_CODE), $header, $text);
    }

    private static function parse(int $status, string $header, string $text): Answer
    {
        $body = $status === 204 ? [] : json_decode($text, true);
        if (!is_array($body)) {
            return Answer::silence("The response did not come from Scrip (HTTP $status).");
        }

        preg_match('/^X-Data-Age:\h*(\d+)/mi', $header, $age);

        return new Answer($status, $body, (int) ($age[1] ?? 0));
    }

    /** @return list<string> */
    private function headers(array $request): array
    {
        // The empty Expect header keeps curl from waiting for 100 Continue.
        $headers = ["X-App-Id: $this->appId", "X-App-Token: $this->token", 'User-Agent: scrip-connector-php', 'Expect:'];
        return array_merge(
            $headers,
            isset($request['body']) ? ['Content-Type: application/json'] : [],
            isset($request['key']) ? ["Idempotency-Key: {$request['key']}"] : [],
            isset($request['language']) ? ["Accept-Language: {$request['language']}"] : [],
        );
    }
}
