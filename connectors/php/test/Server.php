<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

use Closure;
use RuntimeException;
use Scrip\Connector\Curl;

/** The real program, on a reserved port, with a data directory of its own. */
final class Server
{
    /** Only a test that fails waits so long. */
    public const PATIENT_MILLIS = 60_000;

    /** With a key of the role SHOP. */
    public readonly Curl $shop;
    /** @var array<string, string> with that key */
    public readonly array $environment;
    private readonly string $address;
    private readonly string $data;
    private ?Curl $admin = null;
    /** @var ?resource */
    private $process = null;

    public function __construct()
    {
        $this->data = sys_get_temp_dir() . '/scrip-connector-' . bin2hex(random_bytes(6));
        mkdir($this->data, 0700);
        $this->address = self::freeAddress();
        $this->start();
        $key = $this->api('/v1/keys', ['name' => 'test', 'role' => 'SHOP']);
        $this->environment = ['SCRIP_SERVER' => "http://$this->address", 'SCRIP_APP_ID' => $key['app_id'], 'SCRIP_APP_TOKEN' => $key['app_token']];
        $this->shop = new Curl(...array_values($this->environment));
    }

    /** A test that gets a server of its own. */
    public static function around(Closure $test, mixed ...$more): Closure
    {
        return static function () use ($test, $more): void {
            $server = new self();
            try {
                $test($server, ...$more);
            } finally {
                $server->close();
            }
        };
    }

    public function start(): void
    {
        $program = getenv('SCRIP_PROGRAM') ?: __DIR__ . '/../../../bin/scrip';
        $command = [$program, 'serve', '--data', "$this->data/data", '--http-addr', $this->address, '--ops-addr', self::freeAddress()];
        $log = ['file', "$this->data/log", 'a'];
        $this->process = proc_open($command, [1 => $log, 2 => $log], $pipes, null, []);
        $end = time() + self::PATIENT_MILLIS / 1000;
        while (!$this->answers()) {
            if (time() > $end || !proc_get_status($this->process)['running']) {
                throw new RuntimeException("$program does not start; run make build. " . file_get_contents("$this->data/log"));
            }
            usleep(20_000);
        }
    }

    public function signal(int $signal): void
    {
        $id = proc_get_status($this->process)['pid'];
        proc_terminate($this->process, $signal);
        if ($signal === SIGSTOP) {
            // Until its last thread stands still, it may answer one more request.
            pcntl_waitpid($id, $status, WUNTRACED);
        }
    }

    public function kill(): void
    {
        if ($this->process !== null) {
            $this->signal(SIGKILL);
            proc_close($this->process);
            $this->process = null;
        }
    }

    public function close(): void
    {
        $this->kill();
        exec('rm -r ' . escapeshellarg($this->data));
    }

    /** As the merchant. Throws unless it succeeds. */
    public function api(string $path, ?array $body = null, ?string $method = null): array
    {
        $answer = $this->admin->send(['method' => $method ?? ($body === null ? 'GET' : 'POST'), 'path' => $path, 'body' => $body], self::PATIENT_MILLIS);
        return $answer->succeeded() ? $answer->body : throw new RuntimeException("$path: {$answer->explain()}");
    }

    private function answers(): bool
    {
        $file = "$this->data/data/credentials.json";
        $key = is_file($file) ? json_decode(file_get_contents($file), true) : null;
        $this->admin = $key ? new Curl("http://$this->address", $key['app_id'], $key['app_token']) : null;
        return $this->admin?->send(['method' => 'GET', 'path' => '/v1/project'], self::PATIENT_MILLIS)->succeeded() ?? false;
    }

    /** Reserves an address until the process exits. internal/dev/ports explains the range and the lock. */
    public static function freeAddress(): string
    {
        static $locks = [];

        for ($attempt = 0; $attempt < 100; $attempt++) {
            $address = '127.0.0.1:' . random_int(12_000, 19_999);
            if (isset($locks[$address])) {
                continue; // PHP sets SO_REUSEADDR, so its locks do not exclude each other.
            }

            set_error_handler(static fn (): bool => true, E_WARNING); // $error receives the cause
            $lock = stream_socket_server("udp://$address", $code, $error, STREAM_SERVER_BIND);
            $probe = $lock ? stream_socket_server("tcp://$address", $code, $error) : false;
            restore_error_handler();

            if ($probe) {
                fclose($probe);
                $locks[$address] = $lock;

                return $address;
            }
        }

        throw new RuntimeException("no free port: $error");
    }
}
