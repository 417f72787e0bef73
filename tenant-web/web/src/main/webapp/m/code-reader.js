// The reader's worker starts here, because only a worker below /m/ gets its files from worker.js without a network.
importScripts('/static/code-reader.js');
