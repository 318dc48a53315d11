// Writes records.json and shop.desc, which the tests of the decoding read. The keys, values and
// headers come from Confluent's own serializers. To run it, with protoc on the PATH:
//
//   npm install --prefix /tmp/serializers @confluentinc/schemaregistry@1.10.1
//   NODE_PATH=/tmp/serializers/node_modules node make.js
//
// The expected JSON of each record is written out here, and is not taken from a decoder.
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const sr = require('@confluentinc/schemaregistry');
const pb = require('@bufbuild/protobuf');
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt');

process.chdir(__dirname);
execFileSync('protoc', ['-Ischemas', '--include_imports', '-oshop.desc', 'payment.proto']);
const types = pb.createFileRegistry(pb.fromBinary(FileDescriptorSetSchema, fs.readFileSync('shop.desc')));
const client = sr.SchemaRegistryClient.newClient({ baseURLs: ['mock://'] });
const text = (file) => fs.readFileSync(`schemas/${file}`, 'utf8');
const schemas = [];
const records = [];

// The mock has no topic, so its registrations are noted as the values of _schemas. Its GUIDs are
// random and are noted too. A real registry stores a Protobuf schema as text.
const register = client.registerFullResponse.bind(client);
client.registerFullResponse = async (subject, info, normalize) => {
  const answer = await register(subject, info, normalize);
  if (!schemas.some((known) => known.id === answer.id)) {
    const source = subject.endsWith('.proto') ? subject : 'payment.proto';
    schemas.push({
      subject,
      version: await client.getVersion(subject, info, normalize, false),
      id: answer.id,
      guid: answer.guid,
      schemaType: info.schemaType === 'AVRO' ? undefined : info.schemaType,
      references: info.references?.length ? info.references : undefined,
      schema: info.schemaType === 'PROTOBUF' ? text(source) : info.schema,
      deleted: false,
    });
  }
  return answer;
};

// Each of these returns a function that serializes one key or value.
const part = (Serializer, schemaType) => (schema, datum, json, references = []) =>
  async (topic, kind, config, headers) => {
    const useSchemaId = await client.register(`${topic}-${kind.toLowerCase()}`, { schemaType, schema, references });
    const bytes = await new Serializer(client, kind, { ...config, useSchemaId }).serialize(topic, datum, headers);
    return { hex: bytes.toString('hex'), json };
  };
const avro = part(sr.AvroSerializer, 'AVRO');
const jsonSchema = part(sr.JsonSerializer, 'JSON');
const protobuf = (type, datum, json, numbered) => async (topic, kind, config, headers) => {
  const serializer = new sr.ProtobufSerializer(client, kind, { ...config, autoRegisterSchemas: true });
  serializer.registry.add(types.getMessage(type));
  const bytes = await serializer.serialize(topic, pb.fromJson(types.getMessage(type), datum), headers);
  return { hex: bytes.toString('hex'), json, numbered };
};

// Adds a record twice: with the schema ids as prefixes, and with the GUIDs in headers.
async function add(topic, key, value) {
  for (const schemaIdSerializer of [sr.PrefixSchemaIdSerializer, sr.HeaderSchemaIdSerializer]) {
    const config = { schemaIdSerializer, subjectNameStrategyType: sr.SubjectNameStrategyType.TOPIC };
    const headers = {};
    records.push({
      topic,
      key: await key(topic, sr.SerdeType.KEY, config, headers),
      value: await value(topic, sr.SerdeType.VALUE, config, headers),
      headers: Object.fromEntries(Object.entries(headers).map(([name, bytes]) => [name, bytes.toString('hex')])),
    });
  }
}

async function main() {
  const country = { name: 'shop.geo.Country', subject: 'country', version: 1 };
  const address = { name: 'shop.Address', subject: 'address', version: 1 };
  await client.register('country', { schemaType: 'AVRO', schema: text('country.avsc') });
  await client.register('address', { schemaType: 'AVRO', schema: text('address.avsc'), references: [country] });
  await add('orders',
    avro(text('order-key.avsc'), { region: 'eu', id: 17 }, '{"region":"eu","id":17}'),
    avro(text('order.avsc'),
      { customer: 'Zoë "Z" <b>', total: Buffer.from('04e2', 'hex'), placed: 1767225600123, address: { city: 'Köln', country: 'DE' } },
      '{"customer":"Zoë \\"Z\\" <b>","total":12.50,"placed":"2026-01-01T00:00:00.123Z","address":{"city":"Köln","country":"DE"}}',
      [country, address]));
  await add('everything',
    avro('"string"', 'order-17', '"order-17"'),
    avro(text('all-types.avsc'),
      {
        nothing: null, flag: true, small: -2147483648, large: 9007199254740990, single: 1.5, double: -0.25,
        raw: Buffer.from('00ff', 'hex'), token: Buffer.from('00112233445566778899aabbccddeeff', 'hex'),
        day: 20454, clock: 45296789, local: 1767225600000001, tags: ['a', '\u001b[2J'], counts: { x: 1, y: 2 },
        event: { 'shop.Refunded': { cents: 5 } },
      },
      '{"nothing":null,"flag":true,"small":-2147483648,"large":9007199254740990,"single":1.5,"double":-0.25,'
      + '"raw":"AP8=","token":"00112233-4455-6677-8899-aabbccddeeff","day":"2026-01-01","clock":"12:34:56.789",'
      + '"local":"2026-01-01T00:00:00.000001","tags":["a","\\u001B[2J"],"counts":{"x":1,"y":2},'
      + '"event":{"shop.Refunded":{"cents":5}}}'));
  await add('blobs', avro('"long"', 42, '42'), avro('"bytes"', Buffer.from('cafe', 'hex'), '"yv4="'));
  await add('customers',
    jsonSchema('{"type":"string"}', 'ann', '"ann"'),
    jsonSchema(text('customer.json'), { name: 'Ann', visits: 3 }, '{"name":"Ann","visits":3}'));
  const key = protobuf('shop.PaymentKey', { id: 'pay-1' }, '{"id":"pay-1"}', '{"1":"pay-1"}');
  await add('payments', key, protobuf('shop.Payment',
    {
      payer: 'Ann', amount: { currency: 'EUR', cents: '-250' }, method: 'CARD', at: '2026-01-01T00:00:00.500Z',
      retries: [1, 300], labels: { till: 'north' }, serial: '18446744073709551615', rate: 0.5, receipt: '/wA=',
    },
    '{"payer":"Ann","amount":{"currency":"EUR","cents":-250},"method":"CARD","at":"2026-01-01T00:00:00.500Z",'
    + '"retries":[1,300],"labels":{"till":"north"},"serial":18446744073709551615,"rate":0.5,"receipt":"/wA="}',
    '{"1":"Ann","2":{"1":"EUR","2":499},"3":1,"4":{"1":1767225600,"2":500000000},"5":{"base64":"AawC"},'
    + '"6":{"1":"till","2":"north"},"7":-1,"8":"0x3fe0000000000000","9":{"base64":"/wA="}}'));
  await add('payments', key, protobuf('shop.Payment.Refund', { reason: 'broken', partial: true },
    '{"reason":"broken","partial":true}', '{"1":"broken","2":1}'));
  const lines = (items) => items.map((item) => `  ${JSON.stringify(item)}`).join(',\n');
  fs.writeFileSync('records.json', `{"schemas": [\n${lines(schemas)}\n], "records": [\n${lines(records)}\n]}\n`);
}

main();
