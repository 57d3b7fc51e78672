<?php

declare(strict_types=1);

namespace Scrip\Connector\Test;

final class Readme
{
    /** Runs the examples of the library in $folder, and compares their output with their comments. */
    public static function run(Server $server, string $folder): void
    {
        $server->api('/v1/vouchers/HELLO', ['discount' => ['type' => 'PERCENT', 'percent_off' => 10]]);
        $server->api('/v1/vouchers/CARD-1234', ['gift' => ['amount' => 2000]]);

        preg_match_all('/```php\n(.*?)```/s', file_get_contents("$folder/README.md"), $examples);
        $example = implode("\n", $examples[1]);
        preg_match_all('~; // (.*\n)~', $example, $said);

        $program = "require 'autoload.php';" . str_replace('fromEnv(), $store', 'fromEnv(), $store, ' . Server::PATIENT_MILLIS, $example);
        $process = proc_open([PHP_BINARY, '-r', $program], [1 => ['pipe', 'w']], $pipes, $folder, $server->environment);
        Check::same([stream_get_contents($pipes[1]), proc_close($process)], [implode('', $said[1]), 0]);
        Check::same($server->api('/v1/vouchers/CARD-1234')['gift']['balance'], 2000, 'the cancellation has given all back');
    }
}
