<?php

// Runs the README of the library of v1.7.0, taken from the Git history, against bin/scrip.

declare(strict_types=1);

namespace Scrip\Connector\Test;

$root = __DIR__ . '/../../..';

$sellAndCancel = static function (Server $server, string $commit) use ($root): void {
    $folder = sys_get_temp_dir() . '/scrip-released-' . bin2hex(random_bytes(6));
    mkdir($folder);

    try {
        system('git -C ' . escapeshellarg($root) . " archive $commit:connectors/php | tar -xC " . escapeshellarg($folder), $status);
        Check::same($status, 0, "the Git history must contain $commit");

        Readme::run($server, $folder);
    } finally {
        exec('rm -r ' . escapeshellarg($folder));
    }
};

return ['the released library sells, refunds and cancels' => Server::around($sellAndCancel, '580b7e717')];
