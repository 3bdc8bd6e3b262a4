// The libraries of this package. The wallet page replaces this file with one that loads them from its own host.
import nacl from 'tweetnacl';
import hashes from 'js-sha256';

const {sha256} = hashes;

export {nacl, sha256};
