name: shop
topics:
  orders: { partitions: 1 }
  invoices: { partitions: 1 }
  parcels: { partitions: 1 }
services:
  billing: { command: node billing.js }
  shipping: { command: node shipping.js }
  customers: { command: node customers.js, traffic: true }
