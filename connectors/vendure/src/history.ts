import { Injectable } from '@nestjs/common'
import { JobState } from '@vendure/common/lib/generated-types'
import { type JobQueue, JobQueueService } from '@vendure/core'
import { bringAlong, broughtAlong, type Progress } from './connector'
import { Link } from './link'
import { ShopReader } from './reader'
import { ScripStore } from './store'

/** Imports existing customers, products and orders in a resumable worker job. */
@Injectable()
export class History {
  private queue?: JobQueue<{ again: boolean }>

  constructor(
    private readonly jobs: JobQueueService,
    private readonly link: Link,
    private readonly store: ScripStore,
    private readonly reader: ShopReader,
  ) {}

  async install(): Promise<void> {
    this.queue = await this.jobs.createQueue({
      name: 'scrip-bring-along',
      process: async (job) => {
        let progress = await bringAlong(this.link.scrip, this.store, this.reader, { again: job.data.again })
        while (!progress.done && !progress.problem && job.state === JobState.RUNNING) {
          progress = await bringAlong(this.link.scrip, this.store, this.reader)
        }
        if (progress.problem) throw new Error(progress.problem)
        return progress
      },
    })
  }

  /** After a finished import, another run sends the new data. */
  async start(): Promise<Progress> {
    const progress = await this.progress()
    await this.queue?.add({ again: progress.done })
    return progress
  }

  progress(): Promise<Progress> {
    return broughtAlong(this.store)
  }
}
