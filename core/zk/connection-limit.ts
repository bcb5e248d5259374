/** For messages. A server at this limit hangs up without a word, so a client can only suspect it. */
export const connectionLimit = 'its connection limit (maxClientCnxns, by default 60 from one address)';
