// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const bareWorker: Printed<'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:"},
    {"text":"    try:"},
    {"text":"        work(zk.get_children(\"/\"))","at":["poller:asking","poller:working"]},
    {"text":"    except Exception:"},
    {"text":"        log.exception(\"Backing off\")"},
    {"text":"        sleep(15)","at":["poller:backingOff"],"name":"sleep"},
  ],
};

export const bareWorkerTimingOut: Printed<'timeout' | 'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:"},
    {"text":"    try:"},
    {"text":"        call = zk.get_children_async(\"/\")"},
    {"text":"        work(call.get(timeout=0.4))","at":["poller:asking","poller:working"],"name":"timeout"},
    {"text":"    except Exception:"},
    {"text":"        log.exception(\"Backing off\")"},
    {"text":"        sleep(15)","at":["poller:backingOff"],"name":"sleep"},
  ],
};

export const blocking: Printed<'deadline' | 'read'> = {
  language: 'python',
  lines: [
    {"text":"def read_list():  # KazooRetry, written out"},
    {"text":"    deadline = time() + 0.5","name":"deadline"},
    {"text":"    for attempt in count(1):"},
    {"text":"        try:"},
    {"text":"            return zk.get_children(\"/\")","at":["kazooRetry:trying"],"name":"read"},
    {"text":"        except (ConnectionLoss, SessionExpiredError):"},
    {"text":"            pause = backoff(attempt)","at":["kazooRetry:drawing"]},
    {"text":"            if time() + pause >= deadline:"},
    {"text":"                raise"},
    {"text":"            sleep(pause)","at":["kazooRetry:sleeping"]},
  ],
};

export const noRetries: Printed<'read'> = {
  language: 'python',
  lines: [
    {"text":"def read_list():  # KazooRetry(max_tries=0)"},
    {"text":"    return zk.get_children(\"/\")","at":["kazooRetry:trying"],"name":"read"},
  ],
};

export const page: Printed<'fallBack'> = {
  language: 'python',
  lines: [
    {"text":"try:"},
    {"text":"    show(read_list())"},
    {"text":"except Exception:"},
    {"text":"    log.exception(\"Showing the old list\")"},
    {"text":"    show(old_list)","at":["kazooRetry:idle"],"name":"fallBack"},
  ],
};

export const timingOut: Printed<'deadline' | 'timeout'> = {
  language: 'python',
  lines: [
    {"text":"def read_list():  # KazooRetry, written out"},
    {"text":"    deadline = time() + 0.5","name":"deadline"},
    {"text":"    for attempt in count(1):"},
    {"text":"        try:"},
    {"text":"            call = zk.get_children_async(\"/\")"},
    {"text":"            return call.get(timeout=0.5)","at":["kazooRetry:trying"],"name":"timeout"},
    {"text":"        except (ConnectionLoss, SessionExpiredError):"},
    {"text":"            pause = backoff(attempt)","at":["kazooRetry:drawing"]},
    {"text":"            if time() + pause >= deadline:"},
    {"text":"                raise"},
    {"text":"            sleep(pause)","at":["kazooRetry:sleeping"]},
  ],
};

export const worker: Printed<'sleep'> = {
  language: 'python',
  lines: [
    {"text":"while True:"},
    {"text":"    try:"},
    {"text":"        work(read_list())","at":["poller:asking","poller:working"]},
    {"text":"    except Exception:"},
    {"text":"        log.exception(\"Backing off\")"},
    {"text":"        sleep(uniform(4, 12))","at":["poller:drawing","poller:backingOff"],"name":"sleep"},
  ],
};
